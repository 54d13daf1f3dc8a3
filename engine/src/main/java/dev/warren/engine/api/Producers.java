package dev.warren.engine.api;

import dev.warren.engine.console.ProducerInstance;
import dev.warren.engine.console.ProducerInstances;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.rabbit.connection.HostName;
import java.time.Clock;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports this producer to the others. */
final class Producers {

  private static final Logger log = LoggerFactory.getLogger(Producers.class);

  private final ProducerInstances store;
  private final Clock clock;
  private @Nullable ProducerInstance self; // used by the reporting thread only

  Producers(ProducerInstances store, Clock clock) {
    this.store = store;
    this.clock = clock;
  }

  /** Call it every 10 s, always on the same thread. Blocks for the database; never throws. */
  void report() {
    try {
      ProducerInstance me = self == null ? describe() : self;
      self = me;
      store.report(me, clock.instant());
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; this producer reports itself later", e);
    } catch (RuntimeException e) {
      log.warn("Failed to report this producer to the others; retrying later", e);
    }
  }

  private ProducerInstance describe() {
    String version = Producers.class.getPackage().getImplementationVersion();
    return new ProducerInstance(
        UUID.randomUUID(),
        version == null ? "dev" : version,
        HostName.get(),
        DatabaseTime.micros(clock.instant()));
  }
}
