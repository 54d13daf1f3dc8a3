package dev.warren.engine;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Which events of workers the producer listens to (also {@code warren.producer.*}). A null value
 * gets its default here. An invalid value stops the start with an error that names the property.
 *
 * @param observe which events of workers the engine reads. With tasks, it also shows the tasks of
 *     Java clients and Python programs, for a day. All workers then send their tasks' arguments to
 *     the exchange celeryev, which costs throughput. With off, the engine knows no workers.
 *     Default: workers
 * @param observeRate how many observed tasks per second the engine stores. Of further ones it
 *     stores those that fail, are retried or cancelled. Default: 500
 */
@ConfigurationProperties("warren.producer")
public record ObserveProperties(Observe observe, Integer observeRate) {

  /** What the producer observes. */
  public enum Observe {
    /** Nothing. */
    OFF,
    /** Workers. */
    WORKERS,
    /** Workers and the tasks that others have submitted. */
    TASKS;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Fills in what was left out and checks the rest. */
  public ObserveProperties(@Nullable Observe observe, @Nullable Integer observeRate) {
    this.observe = observe == null ? Observe.WORKERS : observe;
    this.observeRate = observeRate == null ? 500 : observeRate;
    ProducerProperties.require(
        this.observeRate > 0, "observe-rate", "be at least 1", this.observeRate);
  }
}
