package dev.warren.it.probe.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.warren.Calls;
import dev.warren.Secret;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskKey;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.it.kit.Ci;
import dev.warren.test.RunTwice;
import dev.warren.test.WarrenProbe;
import dev.warren.test.WarrenTest;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.MDC;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring's listeners, asynchronous methods and schedules as stored tasks. */
@Tag(Ci.IN_PROCESS)
@Timeout(60)
@WarrenTest
@SpringBootTest(
    classes = StoredMethodsTest.Application.class,
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = {
      "spring.config.name=none",
      "spring.flyway.enabled=false",
      "spring.datasource.url=jdbc:h2:mem:stored-methods",
      "spring.aop.proxy-target-class=false",
      "warren.context.mdc=tenant",
      "report.rate=6"
    })
class StoredMethodsTest {

  /** What Spring Modulith's annotation consists of. */
  @Async
  @Transactional(propagation = Propagation.REQUIRES_NEW)
  @TransactionalEventListener
  @Retention(RetentionPolicy.RUNTIME)
  @interface ModuleListener {}

  record Placed(String customer, int total) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
  sealed interface Payment {}

  record Paid(int total) implements Payment {}

  record Changed<T>(T value) implements ResolvableTypeProvider {
    @Override
    @JsonIgnore
    public ResolvableType getResolvableType() {
      return ResolvableType.forClassWithGenerics(Changed.class, value.getClass());
    }
  }

  static class Letter {
    public String text = "";
  }

  static class Parcel extends Letter {}

  record Notes(JdbcTemplate jdbc) {
    Notes {
      jdbc.execute("create table note (id serial, what varchar(200))");
    }

    void add(Object what) {
      jdbc.update("insert into note (what) values (?)", what.toString());
    }

    List<String> all() {
      return jdbc.queryForList("select what from note order by id", String.class);
    }
  }

  static class Listeners {
    @Autowired Notes notes;
    @Autowired Mailer mailer;

    @Stored(key = "#event.customer", inOrder = true)
    @Task(once = true, maxRetries = 1)
    @ModuleListener
    void on(Placed event) {
      // Only the transaction of once sees its own marker before the commit.
      String markers = "select count(*) from warren_once where task_id = ?";
      assertThat(notes.jdbc().queryForObject(markers, int.class, TaskContext.current().id()))
          .isOne();
      notes.add("billed " + event.total());
      mailer.send(event.customer());
      if (event.total() == 13 && TaskContext.current().retries() == 0) {
        throw new IllegalStateException("unlucky");
      }
    }

    @Stored(queue = "fraud")
    @TransactionalEventListener(condition = "#event.total > 100")
    void screen(Placed event) {
      throw new IllegalStateException("suspect " + event.customer());
    }

    @Stored
    @EventListener
    void on(Payment event) {
      notes.add(event + " for " + MDC.get("tenant"));
    }

    @Stored
    @TransactionalEventListener(fallbackExecution = true)
    void on(Changed<Placed> event) {
      notes.add("changed " + event.value().customer());
    }
  }

  interface Mailer {
    void send(String to);
  }

  /** Has a JDK proxy. */
  static class Smtp implements Mailer {
    @Autowired Notes notes;

    @Override
    @Stored(value = "mail.send", aliases = "Smtp.send")
    @Transactional
    public void send(String to) {
      notes.add("mailed " + to);
      if (to.isEmpty()) {
        throw new IllegalArgumentException("no address");
      }
    }
  }

  static class Reports {
    @Autowired Notes notes;

    @Stored
    @Async
    @Retryable(maxRetries = 1, delay = 1)
    public CompletableFuture<List<Placed>> find(@TaskKey String customer, @Secret int... totals) {
      notes.add("searched");
      if (notes.all().size() == 1) {
        throw new IllegalStateException("the first try fails");
      }
      return CompletableFuture.completedFuture(List.of(new Placed(customer, totals[0])));
    }

    @Stored
    CompletableFuture<Void> post(Letter letter) {
      return letter.text.isEmpty()
          ? CompletableFuture.failedFuture(new IllegalStateException("blank"))
          : CompletableFuture.completedFuture(null);
    }
  }

  static class Timers {
    @Stored
    @Scheduled(cron = "0 0 2 * * *", zone = "Asia/Tokyo")
    @Scheduled(cron = "0 0 3 * * *", zone = "GMT+8")
    @Scheduled(cron = "${report.cron:-}")
    void nightly() {}

    @Stored
    @Scheduled(fixedRateString = "${report.rate}", initialDelay = 2, timeUnit = TimeUnit.HOURS)
    void rate() {}

    @Stored
    @Task(maxRetries = 1, backoff = "1h", maxBackoff = "1h", jitter = 0)
    @Scheduled(fixedDelayString = "PT5H", initialDelayString = "#{'2h'}")
    void delay() {
      if (TaskContext.current().retries() == 0) {
        throw new IllegalStateException("so that it takes an hour");
      }
    }

    @Scheduled(cron = "@yearly")
    void local() {}
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @EnableAsync
  @EnableScheduling
  @EnableResilientMethods
  @Import({Notes.class, Listeners.class, Smtp.class, Reports.class, Timers.class})
  static class Application {}

  @Autowired private ApplicationEventPublisher events;
  @Autowired private TransactionTemplate transaction;
  @Autowired private Notes notes;
  @Autowired private Mailer mailer;
  @Autowired private Reports reports;
  @Autowired private WarrenProbe warren;

  @BeforeEach
  void forgetNotes() {
    notes.jdbc().update("delete from note");
  }

  private void commit(Object event) {
    transaction.executeWithoutResult(open -> events.publishEvent(event));
  }

  private static TaskCall<Void> call(String task, Object... args) {
    return TaskRef.of(task, Void.class).with(args);
  }

  private TaskStatus<Object> only(String task) {
    List<TaskStatus<Object>> found = warren.tasks("task:" + task);
    assertThat(found).hasSize(1);
    return found.get(0);
  }

  @Test
  void eachListenerWhoseConditionHoldsHasItsOwnTaskAndFailsAlone() {
    commit(new Placed("ann", 5));
    commit(new Placed("bob", 500));

    assertThat(notes.all()).isEmpty();
    warren.assertEnqueued(call("Listeners.on.Placed", new Placed("ann", 5)).key("ann").inOrder());
    warren.drain();
    assertThat(notes.all())
        .containsExactlyInAnyOrder("billed 5", "mailed ann", "billed 500", "mailed bob");
    assertThat(only("Listeners.screen.Placed").failure()).hasMessageContaining("suspect bob");
    assertThat(only("Listeners.screen.Placed").queue()).isEqualTo("fraud");
  }

  @Test
  void theTasksAreRowsOfThePublishersTransaction() {
    transaction.executeWithoutResult(open -> {
      events.publishEvent(new Placed("ann", 5));
      events.publishEvent(new Paid(5));
      mailer.send("ann");
      assertThat(notes.jdbc().queryForObject("select count(*) from warren_outbox", int.class))
          .isEqualTo(3);
      open.setRollbackOnly();
    });

    assertThat(warren.drain().tasks("")).isEmpty();
  }

  @RunTwice
  void aListenerWithOnceHasItsEffectsAndItsOwnCallsOnceAlsoAfterAFailure() {
    commit(new Placed("ann", 13));

    warren.advance(Duration.ofMinutes(1));

    assertThat(notes.all()).containsOnlyOnce("billed 13");
    assertThat(only("mail.send").state()).isEqualTo(TaskStatus.State.SUCCEEDED);
  }

  @Test
  void outsideATransactionOnlyTheListenersHearThatWouldInSpring() {
    events.publishEvent(new Placed("ann", 5));
    events.publishEvent(new Changed<>(new Placed("bob", 5)));
    events.publishEvent(new Changed<>("another type"));

    warren.drain();

    assertThat(notes.all()).containsExactly("changed bob");
  }

  @Test
  void aSubtypeArrivesAsItselfWithItsContext() {
    MDC.put("tenant", "acme");
    try {
      commit(new Paid(5));
    } finally {
      MDC.clear();
    }

    warren.drain();

    assertThat(notes.all()).containsExactly("Paid[total=5] for acme");
  }

  @Test
  void aSubclassThatWouldLoseItsClassIsRefused() {
    assertThatThrownBy(() -> reports.post(new Parcel()).join())
        .isInstanceOf(EncodingException.class)
        .hasMessageContainingAll("Reports.post", "Parcel", "@JsonTypeInfo");
  }

  @Test
  void theTransactionOfAMethodIsThatOfItsRunAndAFormerNameStillRuns(@Autowired StoredTasks tasks) {
    mailer.send("");
    tasks.enqueue(call("Smtp.send", "ann"));

    warren.drain();

    assertThat(AopUtils.isJdkDynamicProxy(mailer)).isTrue();
    assertThat(notes.all()).containsExactly("mailed ann");
    assertThat(only("mail.send").failure()).hasMessageContaining("no address");
  }

  @Test
  void aListenerHearsOfAReadOnlyTransactionOnlyIfItCommits() {
    TransactionTemplate reading = new TransactionTemplate(transaction.getTransactionManager());
    reading.setReadOnly(true);

    reading.executeWithoutResult(open -> events.publishEvent(new Placed("ann", 5)));
    reading.executeWithoutResult(open -> {
      events.publishEvent(new Placed("bob", 6));
      mailer.send("at once");
      open.setRollbackOnly();
    });

    warren.drain();
    assertThat(notes.all()).contains("billed 5", "mailed at once").doesNotContain("billed 6");
  }

  @Test
  void aFutureCompletesWithItsTaskWhichSpringRetriesInTheWorker() {
    CompletableFuture<List<Placed>> found = reports.find("ann", 7);

    assertThat(notes.all()).isEmpty();
    warren.assertEnqueued(call("Reports.find", "ann", new Secret.Value(7)));
    assertThat(found.join()).containsExactly(new Placed("ann", 7));
    assertThat(warren.enqueued().get(0).keyArgument()).isEqualTo("ann");
    assertThatThrownBy(() -> reports.post(new Letter()).get())
        .hasCauseInstanceOf(TaskFailedException.class)
        .hasMessageContaining("blank");
  }

  @Test
  void aFutureFollowsItsTransactionAndRefusesAWaitInside() {
    CompletableFuture<List<Placed>> dropped =
        transaction.execute(open -> {
          open.setRollbackOnly();
          return reports.find("bob", 1);
        });
    CompletableFuture<Integer> kept =
        transaction.execute(open -> {
          CompletableFuture<Integer> size = reports.find("ann", 7).thenApply(List::size);
          assertThatThrownBy(size::join).hasMessageContaining("after the commit");
          return size;
        });

    assertThatThrownBy(dropped::join).hasCauseInstanceOf(TaskRevokedException.class);
    assertThat(kept.join()).isOne();
  }

  @Test
  void aTypedCallOfTheClassHasAnIdADelayAndALabel(@Autowired StoredTasks tasks) throws Exception {
    TaskId<List<Placed>> id =
        tasks.enqueue(
            Calls.of(Reports.class)
                .call(its -> its.find("ann", 7).join())
                .countdown(Duration.ofMinutes(1))
                .label("shop", "north"));

    warren.drain();
    assertThat(notes.all()).isEmpty();
    warren.advance(Duration.ofMinutes(1));
    assertThat(tasks.result(id).get(Duration.ofSeconds(30))).containsExactly(new Placed("ann", 7));
    assertThat(tasks.find(id).orElseThrow().labels()).containsEntry("shop", "north");
  }

  @Test
  void aCallbackAfterTheCommitMayWaitForAFuture() {
    List<Placed> found = new ArrayList<>();
    transaction.executeWithoutResult(open ->
        TransactionSynchronizationManager.registerSynchronization(
            new TransactionSynchronization() {
              @Override
              public void afterCommit() {
                found.addAll(reports.find("ann", 7).join());
              }
            }));

    assertThat(found).containsExactly(new Placed("ann", 7));
  }

  @Test
  void theEngineFiresMarkedSchedulesAndSpringOnlyTheOthers(@Autowired ScheduledTaskHolder local) {
    Instant start = warren.clock().instant();

    warren.advance(Duration.ofDays(1));

    assertThat(local.getScheduledTasks()).singleElement().asString().contains("Timers.local");
    assertThat(hours("Timers.rate", start)).containsExactly(2L, 8L, 14L, 20L);
    assertThat(hours("Timers.delay", start)).containsExactly(2L, 8L, 14L, 20L);
    assertThat(warren.tasks("task:Timers.nightly"))
        .extracting(task -> task.submittedAt().atZone(ZoneOffset.UTC).getHour())
        .containsExactlyInAnyOrder(17, 19);
  }

  private List<Long> hours(String task, Instant start) {
    return warren.tasks("task:" + task).stream()
        .map(one -> Duration.between(start, one.submittedAt()).toHours())
        .toList();
  }
}
