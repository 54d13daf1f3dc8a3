package dev.warren.it.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A virtual host with an engine, and one application for each kind of database. */
final class LedgerSite implements AutoCloseable {
  private static final int QUEUES = 30;

  final String uri = TestBroker.shared().newVirtualHost();
  private final Map<UserDatabase, LedgerContext> shared = new EnumMap<>(UserDatabase.class);
  private @Nullable EmbeddedProducer engine;
  private int queuesTaken;

  /** Starts the engine with the first call. */
  EmbeddedProducer engine() {
    if (engine == null) {
      ProducerProcess.Spec spec = ProducerProcess.on(uri);
      for (int i = 0; i < QUEUES; i++) {
        spec.set("warren.queues.ledger-" + i + ".type", "classic");
      }
      engine = spec.startEmbedded();
    }
    return engine;
  }

  /** A queue that no other application consumes. */
  String newQueue() {
    return "ledger-" + queuesTaken++;
  }

  /** An application of the caller's own, which has not started. */
  LedgerContext own(HikariDataSource pool) {
    return new LedgerContext(pool, uri, newQueue());
  }

  /** The application with JPA that tests share. It leaves its outbox empty. */
  LedgerContext on(UserDatabase database) {
    return shared.computeIfAbsent(
        database, kind -> own(kind.newPool()).withTables().startWithJpa());
  }

  @Override
  public void close() {
    shared.values().forEach(LedgerContext::close);
    if (engine != null) {
      engine.close();
    }
  }
}
