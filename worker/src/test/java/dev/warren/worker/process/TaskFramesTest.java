package dev.warren.worker.process;

import static dev.warren.worker.outcome.Outcomes.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.wire.LogLine;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.Canvas;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.WireMessage;
import dev.warren.worker.outcome.Failure;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.process.Frame.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskFramesTest {

  private static final int MOST_BYTES = 10_000;

  private final WireFormat wire = new WireFormat(MOST_BYTES);
  private final TaskFrames frames = new TaskFrames(wire);

  @ParameterizedTest
  @ValueSource(
      strings = {"1e5", "1e-6", "1.0E300", "{\"__type__\":\"bytes\",\"__value__\":\"abcdefgh\"}"})
  void aChildGetsEachTaskThatAMessageCanHold(String value) {
    String list = String.join(",", Collections.nCopies(9_900 / (value.length() + 1), value));
    WireMessage message = message("[[[" + list + "]],{},null]");
    TaskMessage task = wire.readTask(message).value();

    TaskMessage got = frames.task(frames.run(task)).value();

    assertThat(got).isNotNull();
    assertThat(got.args()).hasToString(task.args().toString());
  }

  @Test
  void theResultOfAChildIsAnsweredWithTheBytesThatTheChildHasWritten() throws Exception {
    List<Double> small = new ArrayList<>();
    while (small.size() < 1_300) {
      small.add(1.0E-5);
    }
    TaskMessage task = TaskMessage.of("i", "t", List.of(), Map.of());
    WireMessage ofThread = wire.writeReplyOrFailure(reply(small), "i");

    Outcome outcome = frames.outcome(task, frames.done(task, Outcome.succeeded(small)));

    assertThat(outcome).isInstanceOf(Outcome.Succeeded.class);
    assertThat(wire.writeReplyOrFailure(reply(result(outcome)), "i").body())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo(new String(ofThread.body(), StandardCharsets.UTF_8));
  }

  @Test
  void aChildReturnsTheLogOfItsTask() throws Exception {
    TaskMessage task = TaskMessage.of("i", "t", List.of(), Map.of());
    List<LogLine> log = List.of(new LogLine(1, 2, "INFO", "shop", "line\n\u00fc"));
    TaskError error = new TaskError("E", "m", null);

    for (Outcome done : List.of(Outcome.succeeded(5), new Outcome.Failed(new Failure(error)))) {
      Outcome outcome = frames.outcome(task, frames.done(task, done.withLog(log)));

      assertThat(outcome).hasSameClassAs(done);
      assertThat(outcome.log()).isEqualTo(log);
    }
    assertThat(TaskFrames.id(TaskFrames.log("id"))).isEqualTo("id");
  }

  @Test
  void aResultOfAChildThatNobodyCouldReadIsAFailure() throws Exception {
    Object value = 1;
    for (int i = 0; i < 400; i++) {
      value = List.of(value);
    }
    TaskMessage task = TaskMessage.of("i", "t", List.of(), Map.of());

    Outcome outcome = frames.outcome(task, frames.done(task, Outcome.succeeded(value)));

    assertThat(outcome).isInstanceOf(Outcome.Failed.class);
    assertThat(outcome.error().type()).isEqualTo("ResultNotEncodable");
  }

  @Test
  void aChildAnswersATaskThatItCannotRead() throws Exception {
    byte[] headers = "{\"task\":\"t\",\"id\":\"i\"}".getBytes(StandardCharsets.UTF_8);
    byte[] body = "no json".getBytes(StandardCharsets.UTF_8);
    Frame run =
        new Frame(
            Type.RUN,
            ByteBuffer.allocate(4 + headers.length + body.length)
                .putInt(headers.length)
                .put(headers)
                .put(body)
                .array());

    TaskMessage task = TaskMessage.of("i", "t", List.of(), Map.of());
    Outcome outcome = frames.outcome(task, frames.unread(frames.task(run)));

    assertThat(outcome).isInstanceOf(Outcome.Failed.class);
    assertThat(outcome.error().type()).isEqualTo("UnreadableTask");
    assertThat(outcome.error().message()).contains("not JSON");
  }

  @Test
  void aChildKnowsTheTasksPlaceAmongOthersAndItsHeaders() {
    TaskMessage task =
        TaskMessage.of("i", "t", List.of(), Map.of())
            .replyingTo("replies")
            .withPriority(3)
            .withHeaders(Map.of("tenant", "blue"))
            .deliveredAs(Map.of("app_id", "shop", "delivery_info", Map.of("redelivered", true)))
            .in(new Canvas("root", "parent", "group", 2, List.of(), List.of(), List.of()));

    assertThat(frames.task(frames.run(task)).value()).isEqualTo(task);
  }

  @Test
  void aTaskInAChildCanBeReplaced() throws Exception {
    TaskMessage task = TaskMessage.of("i", "t", List.of(), Map.of());
    Outcome replaced = new Outcome.Replaced(List.of(Signature.of("next")));

    Outcome outcome = frames.outcome(task, frames.done(task, replaced));

    assertThat(outcome).isEqualTo(replaced);
  }

  private static ReplyMessage reply(Object result) {
    return new ReplyMessage("i", TaskStatus.SUCCESS, result, null, "w", 1, null, null);
  }

  private static WireMessage message(String body) {
    return new WireMessage(
        "application/json",
        "utf-8",
        "i",
        null,
        Map.of("task", "t", "id", "i"),
        body.getBytes(StandardCharsets.UTF_8));
  }
}
