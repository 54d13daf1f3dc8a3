package dev.warren.worker.process;

import com.sun.management.OperatingSystemMXBean;
import dev.warren.WarrenException.ConfigurationException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Divides half of the memory among the heaps of a worker's children, unless the user sizes them.
 *
 * @param memoryBytes the memory of the container, or else of the machine
 * @param jvmArgs the user's options for a child
 */
@NullMarked
record ChildHeap(long memoryBytes, List<String> jvmArgs) {

  private static final long MB = 1 << 20;

  /** An application hardly starts with less. */
  private static final long MIN_BYTES = 32 * MB;

  /** Where Warren chooses the number of children, it leaves each at least this heap. */
  private static final long PREFERRED_BYTES = 64 * MB;

  private static final Pattern SIZES_HEAP =
      Pattern.compile("-Xmx.*|-XX:(MaxHeapSize|(Max|Min)RAMPercentage)=.*");

  /** A runtime without this module cannot tell its memory, so it limits and refuses nothing. */
  private static final long MEMORY_BYTES =
      ModuleLayer.boot().findModule("jdk.management").isPresent()
          ? ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize()
          : Long.MAX_VALUE;

  /** Returns the heaps for the memory that this JVM has. */
  static ChildHeap of(List<String> jvmArgs) {
    return new ChildHeap(MEMORY_BYTES, jvmArgs);
  }

  /** Returns how many children have room for {@link #PREFERRED_BYTES} each; at least 1. */
  int maxChildren() {
    return isSizedByUser()
        ? Integer.MAX_VALUE
        : Math.clamp(memoryBytes / 2 / PREFERRED_BYTES, 1, Integer.MAX_VALUE);
  }

  /**
   * Returns the JVM options for each of so many children.
   *
   * @throws ConfigurationException if their heaps would be too small to work
   */
  List<String> options(int children) {
    if (isSizedByUser()) {
      return List.of();
    }
    if (memoryBytes / 2 / children < MIN_BYTES) {
      throw new ConfigurationException(tooSmall(children), null);
    }
    // With MaxRAMPercentage alone, the JVM raises a smaller heap to 126 MB. Unlike -Xmx, a
    // percentage gives way to a user's larger -Xms.
    String share = String.format(Locale.ROOT, "%.4f", 50.0 / children);
    return List.of("-XX:MaxRAMPercentage=" + share, "-XX:MinRAMPercentage=" + share);
  }

  private String tooSmall(int children) {
    return ("%d child JVMs share half of %d MB of memory, which leaves each less than %d MB of"
            + " heap. Provide %d MB, lower warren.worker.concurrency or the pool's processes to %d,"
            + " or set -Xmx in warren.worker.child.jvm-args or ProcessPoolSettings.withJvmArgs")
        .formatted(
            children,
            memoryBytes / MB,
            MIN_BYTES / MB,
            2 * MIN_BYTES / MB * children,
            Math.max(1, memoryBytes / 2 / MIN_BYTES));
  }

  private boolean isSizedByUser() {
    return jvmArgs.stream().anyMatch(SIZES_HEAP.asMatchPredicate());
  }
}
