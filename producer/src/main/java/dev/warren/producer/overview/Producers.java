package dev.warren.producer.overview;

import dev.warren.engine.console.ProducerInstance;
import dev.warren.engine.console.ProducerInstances;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.rabbit.connection.HostName;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports this producer to the others, and knows all that run. Thread-safe. */
final class Producers {

  private static final Logger log = LoggerFactory.getLogger(Producers.class);

  private final ProducerInstances store;
  private final Clock clock;
  private @Nullable ProducerInstance self; // used by the reporting thread only
  private volatile List<ProducerInstance> latest = List.of(); // written by the reporting thread

  Producers(ProducerInstances store, Clock clock) {
    this.store = store;
    this.clock = clock;
  }

  /** Call it every 10 s, always on the same thread. Blocks for the database; never throws. */
  void report() {
    try {
      ProducerInstance me = self == null ? describe() : self;
      self = me;
      latest = store.report(me, clock.instant());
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

  /** The producers that ran lately, the oldest first. Never blocks. */
  List<ProducerInstance> latest() {
    return latest;
  }
}
