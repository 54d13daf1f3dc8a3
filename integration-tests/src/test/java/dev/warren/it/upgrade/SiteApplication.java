package dev.warren.it.upgrade;

import dev.warren.StoredTasks;
import dev.warren.TaskId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A user's application with a database, which links against every release that has an outbox. It is
 * a worker, unless it gets one of these:
 *
 * <ul>
 *   <li>{@code --until=FILE} submits until the file exists, and so does a {@link UserClient}.
 *   <li>{@code --site.enqueue=TAG,…} enqueues these calls, then those of {@code --site.commit} in a
 *       transaction, and dies before its outbox has sent them.
 * </ul>
 */
@EnableAutoConfiguration
@Import({SiteTasks.class, HalfDoneTasks.class, UserTasks.class})
public class SiteApplication {

  /** How long the tasks of a recording sleep. */
  static final Duration LONG_WAIT = Duration.ofMinutes(30);

  /** How long tasks under load sleep. */
  static final Duration SHORT_WAIT = Duration.ofSeconds(2);

  /** Debounced calls share their runs, so the effects of each are not known. */
  static final List<SiteCall> LOAD =
      List.of(
          SiteCall.DURABLE,
          SiteCall.ORDERED,
          SiteCall.ONCE,
          SiteCall.KEYED,
          SiteCall.ORDERED,
          SiteCall.KEYED_ONCE,
          SiteCall.SIGNALLED,
          SiteCall.LIMITED);

  private final StoredTasks tasks;
  private final TransactionTemplate transaction;
  private final SiteJournal journal;

  SiteApplication(StoredTasks tasks, TransactionTemplate transaction, JdbcTemplate jdbc) {
    this.tasks = tasks;
    this.transaction = transaction;
    this.journal = new SiteJournal(jdbc, "");
  }

  /** Runs the application. */
  public static void main(String[] args) throws Exception {
    ConfigurableApplicationContext beans = SpringApplication.run(SiteApplication.class, args);
    SiteApplication site = beans.getBean(SiteApplication.class);
    Environment given = beans.getEnvironment();
    if (given.containsProperty("until")) {
      try (beans) {
        FutureTask<Boolean> direct =
            new FutureTask<>(() -> {
              UserClient.main(args);
              return true;
            });
        new Thread(direct).start();
        site.load(given.getRequiredProperty("name"), Path.of(given.getRequiredProperty("until")));
        direct.get();
      }
    } else if (given.containsProperty("site.enqueue")) {
      site.enqueueAndDie(
          given.getRequiredProperty("site.enqueue", String[].class),
          given.getRequiredProperty("site.commit", String[].class));
    }
  }

  /**
   * Every other round goes through the outbox. Its calls have keys of their own and await no
   * signal, because a release lets a later call overtake the outbox.
   */
  private void load(String name, Path until) throws InterruptedException {
    for (int i = 0; !Files.exists(until); i++) {
      SiteCall kind = LOAD.get(i % LOAD.size());
      if (kind == SiteCall.SIGNALLED) {
        String tag = kind.tag(name, i);
        tasks.signal(enqueue(tag, SHORT_WAIT), SiteTasks.APPROVED, tag);
      } else if (i / LOAD.size() % 2 == 0) {
        enqueue(kind.tag(name, i), SHORT_WAIT);
      } else {
        String tag = kind.tag(name + "_outbox", i);
        transaction.executeWithoutResult(open -> enqueue(tag, SHORT_WAIT));
      }
      Thread.sleep(250);
    }
  }

  private void enqueueAndDie(String[] atOnce, String[] committed) {
    List.of(atOnce).forEach(tag -> enqueue(tag, LONG_WAIT));
    transaction.executeWithoutResult(open -> {
      TransactionSynchronizationManager.registerSynchronization(new Death());
      List.of(committed).forEach(tag -> enqueue(tag, Duration.ZERO));
    });
  }

  private TaskId<String> enqueue(String tag, Duration wait) {
    TaskId<String> id = tasks.enqueue(SiteCall.of(tag).call(tag, wait));
    journal.accept(tag, id);
    return id;
  }

  /** Comes before the outbox's own callback, which has the same order. */
  private static final class Death implements TransactionSynchronization {
    @Override
    public void afterCommit() {
      Runtime.getRuntime().halt(0);
    }

    @Override
    public int getOrder() {
      return Ordered.HIGHEST_PRECEDENCE;
    }
  }
}
