package dev.warren.engine.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenSettings;
import dev.warren.engine.TickingClock;
import dev.warren.engine.accept.RequestFixture;
import dev.warren.wire.RefusalException;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ChangedCallTest {

  private static final String ID = "01a2958c-3f45-73ee-a0b4-17b18979ba7a";

  private final WireFormat wire = new WireFormat(1000);
  private final ChangedCall changedCall =
      new ChangedCall(wire, RequestFixture.tasks(WarrenSettings.defaults(), new TickingClock()));

  private WireMessage changed(WireMessage letter, String json) {
    return changedCall.of(
        letter, wire.mapper().readTree(json.replace('\'', '"')), new SecretCalls(Map.of()));
  }

  private static WireMessage noTask() {
    byte[] body = "no {JSON".getBytes(StandardCharsets.UTF_8);
    return new WireMessage("text/plain", null, null, "replies", Map.of(), body, 7);
  }

  @Test
  void whatIsNotChangedStays() {
    WireMessage task =
        wire.writeTask(
            TaskMessage.of(ID, "mail.send", List.of("x", 12345678901234567L), Map.of("n", 1))
                .replyingTo("replies")
                .withPriority(3));
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(task.headers());
    headers.put("argsrepr", "('x',)");

    WireMessage changed = changed(task.withHeaders(headers), "{'kwargs':{'n':2}}");

    assertThat(new String(changed.body(), StandardCharsets.UTF_8))
        .startsWith("[[\"x\",12345678901234567],{\"n\":2},");
    assertThat(changed.headers())
        .containsEntry("id", ID)
        .containsEntry("task", "mail.send")
        .doesNotContainKey("argsrepr");
    assertThat(changed.replyTo()).isEqualTo("replies");
    assertThat(changed.correlationId()).isEqualTo(ID);
    assertThat(changed.priority()).isEqualTo(3);
  }

  @Test
  void aTaskThatWaitsForAnotherQueueStillGoesThere() {
    WireMessage task = wire.writeTask(TaskMessage.of(ID, "mail.send", List.of(), Map.of()));
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(task.headers());
    headers.put("warren_forward_to", "other");

    WireMessage changed = changed(task.withHeaders(headers), "{'args':[1]}");

    assertThat(changed.headers()).containsEntry("warren_forward_to", "other");
  }

  @Test
  void aMessageThatIsNoTaskNeedsAWholeCallAndGetsAnId() {
    assertThatThrownBy(() -> changed(noTask(), "{'task':'mail.send'}"))
        .isInstanceOf(RefusalException.class)
        .hasMessageContaining("/args is required");

    WireMessage changed = changed(noTask(), "{'task':'mail.send','args':[1],'kwargs':{}}");

    assertThat(wire.readTask(changed).value()).isNotNull();
    assertThat(changed.replyTo()).isEqualTo("replies");
    assertThat(changed.headers().get("id")).asString().hasSize(36);
  }

  @Test
  void wrongAndTooLargeValuesAreRefused() {
    WireMessage task = wire.writeTask(TaskMessage.of(ID, "mail.send", List.of(), Map.of()));

    assertThatThrownBy(() -> changed(task, "{'args':{}}"))
        .isInstanceOf(RefusalException.class)
        .hasMessageContaining("/args must be an array");
    assertThatThrownBy(() -> changed(task, "{'args':['" + "x".repeat(1000) + "']}"))
        .isInstanceOf(EncodingException.class);
  }
}
