package dev.warren.it.probe.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Calls;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.WorkerPool;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.probe.app.WarrenTestTest.Books;
import dev.warren.test.WarrenProbe;
import dev.warren.test.WarrenTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.support.TransactionTemplate;

/** The application of {@link WarrenTestTest}, with the same probe on a real broker. */
@WarrenTest(mode = WarrenProbe.Mode.BROKER)
@DirtiesContext
@SpringBootTest(
    classes = WarrenTestTest.Application.class,
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = {
      "spring.config.name=none",
      "spring.flyway.enabled=false",
      "spring.datasource.url=jdbc:h2:mem:books-on-broker"
    })
class WarrenTestOnBrokerTest {

  private static final Calls<Books> BOOKS = Calls.of(Books.class);

  private static String uri;

  @SuppressWarnings("UnusedVariable")
  @AutoClose
  private static EmbeddedProducer engine;

  @Autowired private StoredTasks tasks;
  @Autowired private WorkerPool pool;
  @Autowired private JdbcTemplate jdbc;
  @Autowired private TransactionTemplate transactions;

  @BeforeAll
  static void start() {
    uri = TestBroker.shared().newVirtualHost();
    engine = ProducerProcess.on(uri).startEmbedded();
  }

  @DynamicPropertySource
  static void broker(DynamicPropertyRegistry properties) {
    properties.add("spring.rabbitmq.addresses", () -> uri);
  }

  private static TaskCall<Void> book(String what) {
    return BOOKS.run(books -> books.book(what));
  }

  private int bookings(String what) {
    return jdbc.queryForObject("select count(*) from booking where what = ?", Integer.class, what);
  }

  @Test
  void aDrainWaitsForDirectTasksAndForThoseThatWereCommitted(WarrenProbe warren) {
    warren.assertNothingEnqueued();
    transactions.executeWithoutResult(status -> {
      tasks.enqueue(book("dropped"));
      status.setRollbackOnly();
    });
    transactions.executeWithoutResult(status -> tasks.enqueue(book("stored")));
    pool.applyAsync(book("direct"));

    warren
        .assertEnqueued(book("stored"))
        .assertEnqueued(book("direct"))
        .assertNotEnqueued(book("dropped"))
        .drain();

    assertThat(jdbc.queryForList("select what from booking", String.class))
        .contains("stored", "direct")
        .doesNotContain("dropped");
  }

  @Test
  void aTaskIsPerformedAndAFaultIsRefused(WarrenProbe warren) {
    warren.assertNothingEnqueued().perform(book("performed"));

    assertThat(bookings("performed")).isEqualTo(1);
    assertThatThrownBy(warren::deliverTwice).hasMessageContaining("a real broker has no faults");
  }
}
