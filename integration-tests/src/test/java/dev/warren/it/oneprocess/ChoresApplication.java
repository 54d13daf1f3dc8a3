package dev.warren.it.oneprocess;

import static java.util.Map.entry;

import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.it.kit.ShopProcess;
import dev.warren.it.kit.ShortLivedJvm;
import dev.warren.it.kit.TestPostgres;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A web application with all of Warren, as a process of its own. */
@EnableAutoConfiguration
@RestController
@Import({Chores.class, Chores.Isolated.class, Ledger.class})
class ChoresApplication {
  private static final Pattern LEFT_OUT =
      Pattern.compile(
          "spring-security-config.*|spring-boot.*-(security|hibernate|jpa|flyway)-.*|spring-data.*|spring-boot-data.*|hibernate-core.*");

  private final StoredTasks tasks;
  private final JdbcTemplate jdbc;
  private final TransactionTemplate transaction;

  ChoresApplication(StoredTasks tasks, JdbcTemplate jdbc, TransactionTemplate transaction) {
    this.tasks = tasks;
    this.jdbc = jdbc;
    this.transaction = transaction;
  }

  public static void main(String[] args) {
    SpringApplication.run(ChoresApplication.class, args);
  }

  /** Returns the settings of an instance without RabbitMQ, which the caller may change. */
  static Map<String, String> settings(String database) {
    return new HashMap<>(
        Map.ofEntries(
            entry("server.address", "127.0.0.1"),
            entry("warren.embedded", "true"),
            entry("warren.engine.schema", "store"),
            entry("warren.jdbc.create-tables", "true"),
            entry("warren.jdbc.take-over-after", "1s"),
            entry("warren.limits.single.concurrent", "1"),
            entry("warren.producer.trust-localhost", "true"),
            entry("warren.worker.child.jvm-args", String.join(",", ShortLivedJvm.options())),
            entry("logging.level.root", "info"),
            entry("spring.datasource.url", database),
            entry("spring.datasource.username", TestPostgres.USER),
            entry("spring.datasource.password", TestPostgres.PASSWORD)));
  }

  static ShopProcess launch(Map<String, String> settings, String... jvmOptions) throws IOException {
    return ShopProcess.start(ChoresApplication.class, LEFT_OUT, settings, jvmOptions);
  }

  /** Enqueues a task whose options follow from its number, and returns its id. */
  @PostMapping("/chores/{number}")
  String enqueue(@PathVariable("number") int number) {
    String tag = String.valueOf(number);
    TaskCall<String> call =
        switch (number % 5) {
          case 0 -> Chores.JOURNEY.with(tag, 100);
          case 1 -> Chores.ONCE.with(tag).key("key").inOrder();
          case 2 -> Chores.ONCE.with(tag).limits("single");
          default -> Chores.ONCE.with(tag);
        };
    return (number % 2 == 0
            ? tasks.enqueue(call)
            : transaction.execute(open -> tasks.enqueue(call)))
        .toString();
  }

  /** Runs a task and waits for it, so that the next one finds a free slot. */
  @PostMapping("/lone")
  void runLone() throws InterruptedException {
    tasks.result(tasks.enqueue(Chores.LENGTH.with("abc"))).get();
  }

  @GetMapping("/effects/{what}")
  List<String> effects(@PathVariable("what") String what) {
    return jdbc.queryForList("select tag from effect where what = ?", String.class, what);
  }
}
