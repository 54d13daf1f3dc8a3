package dev.warren.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.db.Database;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.search.TaskConditions;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilter.Condition;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.task.TaskState;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class H2TaskStoreTest extends TaskStoreContract {

  private final DataSource source = StoreFixture.migratedMemory();

  @Override
  protected DataSource emptyDatabase() {
    return source;
  }

  @Test
  void aSearchForATraceDoesNotReadAllTasksOfAState() {
    TaskFilter.Value range = TaskFilter.TextRange.ofTrace("a".repeat(32));
    TaskConditions trace =
        new TaskConditions(
            new TaskFilter(List.of(new Condition(Field.TRACE, false, List.of(range)))), false);

    String plan =
        new Database(source)
            .sql(
                "explain select * from task where "
                    + trace.in(TaskState.FAILED)
                    + " and submitted_at <= now()"
                    + trace.indexed()
                    + " order by state desc, submitted_at desc, id desc limit 50")
            .params(trace.parameters())
            .query(String.class)
            .single();

    assertThat(plan).contains("task_trace").doesNotContain("task_listed");
  }
}
