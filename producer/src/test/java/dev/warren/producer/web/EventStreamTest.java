package dev.warren.producer.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.Tasks;
import dev.warren.engine.api.TaskView;
import dev.warren.engine.task.StoredTask;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** When a stream writes; the test runs the writes itself. */
class EventStreamTest {

  private final Queue<Runnable> writes = new ArrayDeque<>();
  private final List<String> written = new ArrayList<>();
  private boolean clientIsGone;
  private final EventStream<StoredTask> stream =
      new EventStream<>(
          emitter(),
          writes::add,
          (task, to) ->
              to.send(
                  SseEmitter.event()
                      .name("task")
                      .data(TaskView.of(task), MediaType.APPLICATION_JSON)));
  private final StoredTask task = Tasks.queued();

  @Test
  void nothingIsWrittenOnTheThreadThatTells() {
    stream.onChange(task, false);
    assertThat(written).isEmpty();

    write();
    assertThat(written).containsExactly("QUEUED");
  }

  @Test
  void aSlowClientMissesSomeChangesButNotTheLast() {
    stream.onChange(task, false);
    stream.onChange(Tasks.started(task), false);
    stream.onChange(Tasks.succeeded(task, "1"), true);
    assertThat(writes).hasSize(1);

    write();
    assertThat(written).containsExactly("SUCCEEDED", "end");
  }

  @Test
  void nothingFollowsTheEnd() {
    stream.onChange(Tasks.succeeded(task, "1"), true);
    write();
    stream.beat();
    stream.onEnd();
    write();

    assertThat(written).containsExactly("SUCCEEDED", "end");
  }

  @Test
  void whatIsKnownIsWrittenBeforeAnEndWithoutAResult() {
    stream.onChange(Tasks.started(task), false);
    stream.onEnd();
    write();

    assertThat(written).containsExactly("STARTED", "end");
  }

  @Test
  void aHeartbeatIsAComment() {
    stream.beat();
    stream.beat();
    write();

    assertThat(written).containsExactly(":");
  }

  @Test
  void nothingIsWrittenToAClientThatHasGone() {
    clientIsGone = true;
    stream.onChange(task, false);
    write();
    clientIsGone = false;
    stream.onChange(Tasks.succeeded(task, "1"), true);
    write();

    assertThat(written).isEmpty();
  }

  private void write() {
    for (Runnable write = writes.poll(); write != null; write = writes.poll()) {
      write.run();
    }
  }

  private SseEmitter emitter() {
    return new SseEmitter() {
      @Override
      public void send(SseEventBuilder event) throws IOException {
        if (clientIsGone) {
          throw new IOException("planned: broken pipe");
        }
        List<Object> parts =
            event.build().stream().map(DataWithMediaType::getData).collect(Collectors.toList());
        written.add(
            parts.stream()
                .filter(TaskView.class::isInstance)
                .map(view -> ((TaskView) view).state().name())
                .findFirst()
                .orElse(parts.get(0).toString().strip()));
      }

      @Override
      public void complete() {
        written.add("end");
      }
    };
  }
}
