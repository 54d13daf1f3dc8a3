package dev.warren.engine.why;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.transport.Queues;
import jakarta.annotation.PostConstruct;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/** Remembers since when the broker is in its state, to the second. Thread-safe. */
public final class BrokerWatch implements AutoCloseable {

  private final Supplier<Queues.State> broker;
  private final Clock clock;
  private final SerialScheduler thread = new SerialScheduler("warren-broker-watch");
  private Queues.State state; // guarded by this
  private Instant since; // guarded by this

  BrokerWatch(Queues broker, Clock clock) {
    this.broker = broker::state;
    this.clock = clock;
    this.state = broker.state();
    this.since = clock.instant();
  }

  @PostConstruct
  void start() {
    thread.every(Duration.ofSeconds(1), this::since);
  }

  /** When the broker's current state began, as far as this producer knows. */
  synchronized Instant since() {
    Queues.State now = broker.get();
    if (now != state) {
      state = now;
      since = clock.instant();
    }
    return since;
  }

  @Override
  public void close() {
    thread.close();
  }
}
