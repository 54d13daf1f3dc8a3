package dev.warren.engine.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.DefaultSettings;
import dev.warren.engine.TaskStore;
import dev.warren.engine.group.GroupUpload;
import dev.warren.engine.group.GroupsFixture;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskOptions;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.node.JsonNodeFactory;

/** How changes of a group are found; {@link WatchTest} has the rest. */
@Timeout(60)
class GroupWatchTest {

  private final TaskStore store = StoreFixture.memory();
  private final GroupWatch watch = new GroupWatch(DefaultSettings.PRODUCER, store);
  private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();

  @BeforeEach
  void start() {
    watch.start();
  }

  @AfterEach
  void stop() {
    watch.stop();
  }

  @Test
  void eachChangeOfItsPartsIsFound() throws Exception {
    UUID group = group();
    register(group);
    assertThat(nextCall()).isEqualTo("running");

    store.cancelGroup(group, Instant.now());

    assertThat(nextCall()).isEqualTo("finished");
    assertThat(watch.count()).isZero();
  }

  private String nextCall() throws InterruptedException {
    return calls.poll(20, TimeUnit.SECONDS);
  }

  private UUID group() {
    try (GroupUpload upload =
        GroupsFixture.on(store, 4096, 100).open(GroupsFixture.group(TaskOptions.NONE, false, 1))) {
      upload.add(JsonNodeFactory.instance.numberNode(1));
      return upload.seal(null).group().id();
    }
  }

  private void register(UUID group) {
    watch.register(
        group,
        null,
        new Watch.Listener<TaskGroup>() {
          @Override
          public void onChange(TaskGroup value, boolean isLast) {
            calls.add(isLast ? "finished" : "running");
          }

          @Override
          public void onEnd() {
            calls.add("end");
          }
        });
  }
}
