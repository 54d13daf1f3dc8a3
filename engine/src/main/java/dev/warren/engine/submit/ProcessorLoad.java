package dev.warren.engine.submit;

import com.sun.management.OperatingSystemMXBean;
import dev.warren.time.Deadline;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Says how much longer requests wait for a shared commit while the processors are busy. Not
 * thread-safe.
 *
 * <p>Busy processors let requests trickle in. A short wait then gathers only a few, each group
 * costs the database and the broker a write, and the processors get busier still. A longer wait
 * ends that circle, and costs no throughput while the processors have other work.
 */
@NullMarked
final class ProcessorLoad {

  /** While this share of the processors is idle, requests wait as long as usual. */
  private static final double ENOUGH_IDLE = 0.4;

  private static final double MAX_FACTOR = 10;
  private static final Duration PERIOD = Duration.ofMillis(250);

  /** A modular application may run without it. */
  private static final boolean IS_MEASURED =
      ModuleLayer.boot().findModule("jdk.management").isPresent();

  private Deadline nextReading = Deadline.in(Duration.ZERO);
  private double factor = 1;

  /**
   * Returns the factor for the load of the machine or container. The JVM measures that since its
   * last reading, so the meter {@code system.cpu.usage} covers a shorter time while this is called.
   */
  double waitFactor() {
    if (IS_MEASURED && nextReading.hasPassed()) {
      nextReading = Deadline.in(PERIOD);
      factor =
          waitFactor(ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad());
    }
    return factor;
  }

  /**
   * @param load from 0 to 1; negative or NaN if it is unknown
   */
  static double waitFactor(double load) {
    return load > 0 ? Math.clamp(Math.pow(ENOUGH_IDLE / (1 - load), 2), 1, MAX_FACTOR) : 1;
  }
}
