package dev.warren.it.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPgBouncer;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.WorkerProcess;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A producer behind PgBouncer in transaction mode, from an empty database on. */
class PgBouncerTest {

  private static final String SESSION_STATE =
      """
      select name from pg_settings where source = 'session' and setting <> reset_val
        and name <> 'application_name'
      union all select name from pg_prepared_statements
      union all select locktype from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()
      """;

  private final TestPostgres postgres = TestPostgres.shared();
  @AutoClose private final TestPgBouncer bouncer = new TestPgBouncer(postgres);
  private final String url = bouncer.to(postgres.newDatabase());

  @Test
  void tasksGroupsAndSchedulesWorkAndLeaveNoSessionState() throws SQLException {
    String queue = TestBroker.uniqueName("bouncer");
    String broker = TestBroker.shared().uri();
    try (EmbeddedProducer producer =
            ProducerProcess.on(broker)
                .queue(queue)
                .database(url, TestPostgres.USER, TestPostgres.PASSWORD)
                .startEmbedded();
        EmbeddedWorker worker = WorkerProcess.on(broker).queue(queue).startEmbedded()) {
      Rest rest = producer.rest();
      TaskApi tasks = producer.tasks();
      String schedule = "{'when':[{'every':'1s'}],'task':'text.word_count','args':['tick']}";
      assertThat(rest.put("/api/v1/schedules/tick", schedule.replace('\'', '"')).status())
          .isEqualTo(201);

      List<String> ids =
          IntStream.range(0, 40).mapToObj(i -> tasks.accepted("text.word_count", "a b")).toList();
      Rest.Answer group =
          rest.post(
              "/api/v1/groups",
              "application/json",
              "{\"task\":\"text.word_count\",\"items\":[\"a\",\"a b\"]}");

      assertThat(group.status()).as(group.body()).isEqualTo(202);
      for (String id : ids) {
        assertThat(tasks.awaitDone(id, Deadline.TASK).path("result").asInt()).isEqualTo(2);
      }
      Deadline.await(
          "the group succeeds",
          Deadline.TASK,
          () -> rest.get(group.header("Location")).body().contains("\"state\":\"SUCCEEDED\""));
      Deadline.await(
          "the task of a tick succeeds",
          Deadline.TASK,
          () -> rest.get("/api/v1/schedules/tick/runs").body().contains("SUCCEEDED"));
      assertThat(producer.log()).doesNotContain("prepared statement");
      assertThat(worker.isAlive()).isTrue();
    }
    assertThat(sessionState(TestPgBouncer.SERVER_CONNECTIONS)).isEmpty();
  }

  /** Holds a transaction on each of the server's connections, so that it sees them all. */
  private List<String> sessionState(int connections) throws SQLException {
    List<String> found = new ArrayList<>();
    try (Connection other =
            DriverManager.getConnection(
                url + "?prepareThreshold=0", TestPostgres.USER, TestPostgres.PASSWORD);
        Statement statement = other.createStatement()) {
      other.setAutoCommit(false);
      try (ResultSet rows = statement.executeQuery(SESSION_STATE)) {
        while (rows.next()) {
          found.add(rows.getString(1));
        }
      }
      if (connections > 1) {
        found.addAll(sessionState(connections - 1));
      }
    }
    return found;
  }
}
