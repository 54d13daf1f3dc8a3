package dev.warren.engine.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.runtime.TaskStoreContract;
import dev.warren.engine.search.TaskFilter.Condition;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.search.TaskFilter.Label;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@link TaskStoreContract} runs such searches; these tests are about their speed. */
class TaskConditionsTest {

  private static TaskConditions labels(boolean isNegated) {
    return new TaskConditions(
        new TaskFilter(
            List.of(
                new Condition(
                    Field.LABEL,
                    isNegated,
                    List.of(new Label("env", "prod"), new Label("env", "test"))))),
        true);
  }

  @Test
  void anIndexFindsTheTasksThatHaveOneOfSeveralLabels() {
    TaskConditions search = labels(false);

    assertThat(search.indexed()).containsOnlyOnce("task_label").startsWith(" and exists (");
    assertThat(search.others()).isEmpty();
  }

  @Test
  void aNegatedLabelIsLookedUpForEachTaskInsteadOfInAListOfAll() {
    assertThat(labels(true).others()).startsWith(" and not exists (").contains("task_id = id");
  }
}
