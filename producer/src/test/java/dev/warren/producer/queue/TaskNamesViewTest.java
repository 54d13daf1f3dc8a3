package dev.warren.producer.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.producer.queue.TaskNamesView.KnownTask;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class TaskNamesViewTest {

  @Test
  void aTaskHasEachValueOfALimitThatAWorkerReports() {
    TaskNamesView view =
        TaskNamesView.of(
            Map.of(
                "one",
                    answer("add [rate_limit=10/m soft_time_limit=20.0 time_limit=30.0]", "plain"),
                "two", answer("add [time_limit=60.0]")));

    assertThat(view.tasks())
        .containsExactly(
            new KnownTask(
                "add",
                2,
                Map.of(
                    "rate_limit",
                    Set.of("10/m"),
                    "soft_time_limit",
                    Set.of("20.0"),
                    "time_limit",
                    Set.of("30.0", "60.0"))),
            new KnownTask("plain", 1, Map.of()));
  }

  private static JsonNode answer(String... tasks) {
    return JsonMapper.shared().valueToTree(List.of(tasks));
  }
}
