package dev.warren.it.probe.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.CallInterceptor;
import dev.warren.Calls;
import dev.warren.StoredTasks;
import dev.warren.TaskApi;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Ci;
import dev.warren.test.RunTwice;
import dev.warren.test.WarrenProbe;
import dev.warren.test.WarrenTest;
import dev.warren.worker.Schedule;
import dev.warren.worker.Task;
import dev.warren.worker.TaskInterceptor;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The kit in a Spring application with a database, as its users write tests. */
@Timeout(
    value = 60,
    threadMode = Timeout.ThreadMode.SAME_THREAD) // a test's transaction is its thread's
@WarrenTest
@SpringBootTest(
    classes = WarrenTestTest.Application.class,
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = {
      "spring.config.name=none",
      "spring.flyway.enabled=false",
      "spring.datasource.url=jdbc:h2:mem:books",
      "warren.context.mdc=tenant",
      "warren.context.locale=true",
      "warren.context.principal=true"
    })
@Tag(Ci.IN_PROCESS)
class WarrenTestTest {

  @TaskApi(queue = "books")
  interface Books {
    void book(String what);

    void bookOnce(String what);

    String context();
  }

  private static final Calls<Books> BOOKS = Calls.of(Books.class);

  static class BookTasks implements Books {

    private final JdbcTemplate jdbc;

    BookTasks(JdbcTemplate jdbc) {
      this.jdbc = jdbc;
      jdbc.execute("create table booking (what varchar(100))");
    }

    @Override
    @Transactional
    public void book(String what) {
      jdbc.update("insert into booking values (?)", what);
    }

    @Override
    @Task(once = true)
    public void bookOnce(String what) {
      jdbc.update("insert into booking values (?)", what);
    }

    @Override
    public String context() {
      Authentication caller = SecurityContextHolder.getContext().getAuthentication();
      return MDC.get("tenant")
          + " "
          + LocaleContextHolder.getLocale()
          + " "
          + caller.getName()
          + " "
          + caller.getAuthorities();
    }

    @Task("books.audit")
    public void audit() {
      LoggerFactory.getLogger(BookTasks.class).error("a page is missing");
      throw new IllegalStateException("incomplete");
    }

    @Task("books.close")
    @Schedule(cron = "0 0 * * *")
    public void close() {
      jdbc.update("insert into booking values ('midnight')");
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {

    @Bean
    @Lazy
    Books tasks(JdbcTemplate jdbc) {
      return new BookTasks(jdbc);
    }

    @Bean
    @Order(2)
    CallInterceptor inner() {
      return call -> call.header("way", call.headers().get("way") + " inner");
    }

    @Bean
    @Order(1)
    CallInterceptor outer() {
      return call -> call.header("way", Thread.currentThread().getName() + " outer");
    }

    @Bean
    TaskInterceptor outsideTheTransaction() {
      return (context, next) -> {
        assertThat(TransactionSynchronizationManager.isActualTransactionActive()).isFalse();
        return next.call();
      };
    }

    @Bean
    Books stub(WorkerPool pool) {
      return pool.stub(Books.class);
    }
  }

  @Autowired private StoredTasks tasks;
  @Autowired private JdbcTemplate jdbc;
  @Autowired private TransactionTemplate transactions;

  private int bookings(String what) {
    return jdbc.queryForObject("select count(*) from booking where what = ?", Integer.class, what);
  }

  @Test
  void aRowOfAnotherProcessStaysInTheOutboxAndFailsTheTest(WarrenProbe warren) {
    String id = UUID.randomUUID().toString();
    byte[] call =
        "{\"id\":\"%s\",\"task\":\"books.close\",\"queue\":\"books\"}"
            .formatted(id)
            .getBytes(StandardCharsets.UTF_8);
    jdbc.update(
        "insert into warren_outbox (task_id, nonce, due_at, message) values (?, 1, 0, ?)",
        id,
        call);
    try {
      assertThatThrownBy(warren::drain).hasMessageContainingAll(id, "spring.datasource.url");
      assertThat(jdbc.queryForList("select task_id from warren_outbox", String.class))
          .containsExactly(id);
    } finally {
      jdbc.update("delete from warren_outbox");
    }
    warren.drain();
  }

  @RunTwice
  void aSecondDeliveryBooksTwiceUnlessTheTaskHasOnce(WarrenProbe warren) {
    tasks.enqueue(BOOKS.run(books -> books.book("plain")));
    tasks.enqueue(BOOKS.run(books -> books.bookOnce("once")));

    warren.drain();

    assertThat(bookings("plain")).isEqualTo(2);
    assertThat(bookings("once")).isEqualTo(1);
  }

  @Test
  void aTaskRunsAfterItsCommitAndIsGoneAfterARollback(WarrenProbe warren) {
    transactions.executeWithoutResult(status -> {
      tasks.enqueue(BOOKS.run(books -> books.book("dropped")));
      status.setRollbackOnly();
    });
    warren.assertNothingEnqueued();
    transactions.executeWithoutResult(
        status -> tasks.enqueue(BOOKS.run(books -> books.book("kept"))));

    warren.drain();

    assertThat(bookings("kept")).isEqualTo(1);
    assertThat(bookings("dropped")).isZero();
  }

  @Test
  @Transactional
  void aTransactionalTestSeesATaskThatWaitsForTheCommit(WarrenProbe warren) {
    tasks.enqueue(BOOKS.run(books -> books.book("waiting")));

    warren.assertEnqueued(BOOKS.run(books -> books.book("waiting"))).drain();

    assertThat(bookings("waiting")).isZero();
  }

  @Test
  void interceptorsOfCallsRunInTheirOrderOnTheCallersThread(WarrenProbe warren) {
    tasks.enqueue(BOOKS.call(Books::context));

    assertThat(warren.enqueued().get(0).headers())
        .containsEntry("way", Thread.currentThread().getName() + " outer inner");
  }

  @Test
  void theKitNeedsNoSecondContext(@Autowired ApplicationContext context, WarrenProbe warren) {
    assertThat(context.getBean(Warren.class)).isSameAs(warren.warren());
    assertThat(context.getParent()).isNull();
  }

  @Test
  void theApplicationsClockFollowsTheTest(@Autowired Clock clock, WarrenProbe warren) {
    Instant before = clock.instant();

    warren.advance(Duration.ofMinutes(90));
    jdbc.update("delete from booking where what = 'midnight'");

    assertThat(clock.instant()).isEqualTo(before.plus(Duration.ofMinutes(90)));
  }

  @Test
  void aTaskThatCommitsWhileTheBrokerIsAwayRunsOnceItIsBack(WarrenProbe warren) {
    warren.stopBroker();
    transactions.executeWithoutResult(
        status -> tasks.enqueue(BOOKS.run(books -> books.book("late"))));
    warren.drain();
    assertThat(bookings("late")).isZero();

    warren.heal().drain();

    assertThat(bookings("late")).isEqualTo(1);
  }

  @Test
  void aFailedAttemptKeepsItsLog(WarrenProbe warren) {
    TaskId<Object> id =
        tasks.enqueue(TaskRef.of("books.audit", Object.class).with().onQueue("books"));

    assertThat(warren.drain().attempts(id).get(0).log()).contains("a page is missing");
  }

  @RepeatedTest(2)
  void aPauseHoldsAlthoughTheClockOfAnEarlierTestWasAhead(WarrenProbe warren) {
    String what = UUID.randomUUID().toString();
    tasks.pauseQueue("books", "a move");
    tasks.enqueue(BOOKS.run(books -> books.book(what)));
    warren.warren().pool("books").applyAsync(BOOKS.run(books -> books.book(what)));

    warren.advance(Duration.ofMinutes(1));
    assertThat(bookings(what)).isZero();

    tasks.resumeQueue("books");
    warren.drain();
    assertThat(bookings(what)).isEqualTo(2);
  }

  @RepeatedTest(2)
  void aTestFindsNoItemOfAnEarlierOne(WarrenProbe warren) throws Exception {
    try (var queue = warren.warren().queue("left-behind", 5, String.class)) {
      assertThat(queue.size()).isZero();
      queue.put("item");
    }
  }

  @Test
  void schedulesFireAsTimeMoves(WarrenProbe warren) {

    warren.advance(Duration.ofDays(3));

    assertThat(bookings("midnight")).isEqualTo(3);
  }

  @Test
  void theLoggingContextTheLocaleAndThePrincipalTravelThroughTheOutbox(
      @Autowired @Qualifier("stub") Books stub) throws Exception {
    MDC.put("tenant", "acme");
    LocaleContextHolder.setLocale(Locale.CANADA_FRENCH);
    SecurityContextHolder.getContext()
        .setAuthentication(new TestingAuthenticationToken("ann", "secret", "ROLE_A", "ROLE_B"));
    try {
      TaskId<String> id = transactions.execute(status -> tasks.enqueue(BOOKS.call(Books::context)));

      assertThat(List.of(tasks.result(id).get(), stub.context()))
          .containsOnly("acme fr_CA ann [ROLE_A, ROLE_B]");
    } finally {
      MDC.clear();
      LocaleContextHolder.resetLocaleContext();
      SecurityContextHolder.clearContext();
    }
  }
}
