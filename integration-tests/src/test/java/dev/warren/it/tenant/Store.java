package dev.warren.it.tenant;

import dev.warren.Signal;
import dev.warren.TaskRef;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import dev.warren.jdbc.WarrenJdbcAutoConfiguration;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.Component;

/** The tasks of a small store, for a worker in the tests' own JVM. */
@Component
class Store {
  static final TaskRef<String> MAIL = TaskRef.of("store.mail", String.class);
  static final TaskRef<String> WAIT = TaskRef.of("store.wait", String.class);
  static final TaskRef<String> ORDER = TaskRef.of("store.order", String.class);
  static final TaskRef<String> SIGN_UP = TaskRef.of("store.signUp", String.class);
  static final TaskRef<String> INVOICE = TaskRef.of("store.invoice", String.class);
  static final TaskRef<String> LETTER = TaskRef.of("store.letter", String.class);
  static final TaskRef<String> RENEW = TaskRef.of("store.renew", String.class);
  static final Signal<String> NOTE = Signal.of("note", String.class);

  /** The addresses whose mail fails. */
  static final Set<String> UNREACHABLE = ConcurrentHashMap.newKeySet();

  /** All that has happened, such as "mail ada". */
  static final Queue<String> EFFECTS = new ConcurrentLinkedQueue<>();

  /** The application's own database. */
  static final DataSource DATABASE =
      new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");

  private static final Logger log = LoggerFactory.getLogger(Store.class);

  @Task(value = "store.mail", maxRetries = 1, backoff = "1ms")
  public String mail(String address) {
    log.info("writing to {}", address);
    if (UNREACHABLE.contains(address)) {
      throw new IllegalStateException("no route to " + address);
    }
    EFFECTS.add("mail " + address);
    return "sent to " + address;
  }

  @Durable(value = "store.order", failOn = IllegalStateException.class)
  public String order(String address, boolean refunds, TaskContext steps) {
    steps.step(
        "charge",
        () -> {
          if (refunds) {
            steps.undoWith("refund", MAIL.with("refund of " + address));
          }
          EFFECTS.add("charge " + address);
        });
    return steps.apply("confirm", MAIL.with(address));
  }

  /** Leaves the address wherever a durable task can, and then waits. */
  @Durable("store.signUp")
  public String signUp(String address, TaskContext steps) {
    steps.stepOnce("account", String.class, () -> "account of " + address);
    steps.renamed("card", "wallet");
    steps.stepOnce("wallet", String.class, () -> "wallet of " + address);
    steps.step("contract", String.class, () -> large(address));
    steps.undoWith("farewell", MAIL.with("farewell " + address));
    steps.publish(TaskValue.of("owner", String.class), address);
    steps.append(TaskStream.of("news", String.class), address);
    steps.apply("invoice", INVOICE.with(large(address)));
    steps.awaitSignal("first", NOTE);
    return steps.awaitSignal("second", NOTE);
  }

  @Durable("store.renew")
  public String renew(String address, int years, TaskContext steps) {
    if (years == 0) {
      return "ended";
    }
    steps.stepOnce("year-" + years, String.class, () -> "fee of " + address);
    steps.step("contract", String.class, () -> large(address));
    steps.sleep("rest", Duration.ofMillis(1));
    return steps.continueAs(RENEW.with(address, years - 1));
  }

  @Task(value = "store.notify", key = "address", maxRetries = 1, backoff = "1ms")
  public String notify(String address) {
    return mail(address);
  }

  @Task(value = "store.invoice", once = true)
  public String invoice(String contract) {
    return contract.strip();
  }

  @Task("store.letter")
  public String letter(String address) {
    return large(address);
  }

  /** Becomes a blob. */
  private static String large(String text) {
    return text + " ".repeat(2000);
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(WarrenJdbcAutoConfiguration.class)
  static class WithDatabase {
    @Bean
    DataSource database() {
      return DATABASE;
    }

    @Bean
    DataSourceTransactionManager transactions(DataSource database) {
      return new DataSourceTransactionManager(database);
    }
  }

  @Durable(value = "store.wait", tries = 1)
  public String await(String reason, TaskContext steps) {
    switch (reason) {
      case "sleep" -> steps.sleep("rest", Duration.ofDays(1));
      case "signal" -> steps.awaitSignal("note", NOTE);
      case "children" -> steps.apply("later", MAIL.with("later").countdown(Duration.ofDays(1)));
      default -> throw new IllegalStateException("broken");
    }
    return reason;
  }
}
