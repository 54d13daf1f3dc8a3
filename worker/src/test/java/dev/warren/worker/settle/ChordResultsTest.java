package dev.warren.worker.settle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.wire.ChordMessage;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** A chord's callback gets all results in order, or the chord names its failures. */
class ChordResultsTest {

  @Test
  void resultsHaveTheOrderOfTheTasks() {
    ChordResults results = of("b", "a");

    assertThat(results.values()).map(JsonNode::asString).containsExactly("b", "a");
    assertThat(results.failure()).isNull();
  }

  @Test
  void aFailureHasCelerysText() {
    assertThat(of("a", "failed").failure())
        .isEqualTo("1 of its 2 tasks failed: Dependency failed raised ValueError('no')");
  }

  @Test
  void onlyTheFirstThreeFailuresAreNamed() {
    assertThat(of("failed-1", "failed-2", "failed-3", "failed-4").failure())
        .startsWith("4 of its 4 tasks failed")
        .contains("failed-3")
        .doesNotContain("failed-4")
        .endsWith("; …");
  }

  private static ChordResults of(String... ids) {
    ChordMessage chord = new ChordMessage(null, "q", List.of(ids), Instant.MAX, null, null);
    return ChordResults.of(chord, ChordResultsTest::reply);
  }

  private static ReplyMessage reply(String id) {
    TaskError error = new TaskError("ValueError", "no", null);
    return id.startsWith("failed")
        ? new ReplyMessage(id, TaskStatus.FAILURE, null, error, "w", 1, null, null)
        : new ReplyMessage(id, TaskStatus.SUCCESS, new StringNode(id), null, "w", 1, null, null);
  }
}
