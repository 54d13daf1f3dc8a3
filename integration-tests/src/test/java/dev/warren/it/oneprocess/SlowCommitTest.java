package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import java.time.Duration;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A claim commits after its engine has given up waiting for the answer. */
class SlowCommitTest {
  private static final String SLOW_FIRST_CLAIM =
      """
      create sequence claims;
      create function slow() returns trigger language plpgsql as
        'begin if nextval(''public.claims'') = 1 then perform pg_sleep(5); end if; return null; end';
      create constraint trigger slow after insert or update on store.task initially deferred
        for each row when (new.state = 'STARTED') execute function slow();
      """;

  @ParameterizedTest
  @Execution(CONCURRENT)
  @CsvSource({"false, false", "false, true", "true, true"})
  void itsTaskDoesNotStayStartedWithoutARunAndRunsOnce(boolean onRabbit, boolean isOrdered)
      throws Exception {
    try (Instance one = new Instance(TestPostgres.shared().newDatabase())) {
      (onRabbit ? one.onRabbit(TestBroker.shared().newVirtualHost()) : one).start();
      one.result(one.tasks().enqueue(Chores.PLAIN.with("first")));
      one.jdbc.execute(SLOW_FIRST_CLAIM);
      TaskCall<String> call = Chores.PLAIN.with("slow");

      TaskId<String> id = one.tasks().enqueue(isOrdered ? call.key("k").inOrder() : call);

      Deadline.await("the commit", Deadline.TASK, () -> hasCommitted(one, id));
      Deadline.await("the run", Duration.ofSeconds(15), () -> one.count("slow", "ran") > 0);
      assertThat(one.result(id)).isEqualTo("slow");
      assertThat(one.count("slow", "ran")).isOne();
    }
  }

  private static boolean hasCommitted(Instance one, TaskId<?> id) {
    return one.jdbc.queryForObject(
        "select (select is_called from claims) and exists (select 1 from store.task where id = ?::uuid and attempts > 0)",
        Boolean.class,
        id.toString());
  }
}
