package dev.warren.telemetry;

import io.micrometer.observation.Observation;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One attempt of a task in a worker, for {@link ProcessObservationConvention}. */
public final class ProcessContext extends Observation.Context {

  private final ProcessedTask task;
  private final Supplier<@Nullable InetSocketAddress> broker;
  private volatile @Nullable Ended ended;

  private record Ended(String outcome, @Nullable String errorType, @Nullable String message) {}

  ProcessContext(ProcessedTask task, Supplier<@Nullable InetSocketAddress> broker) {
    this.task = task;
    this.broker = broker;
  }

  /** The task, and how it came. */
  public ProcessedTask task() {
    return task;
  }

  /** The node of the broker; null if the process is not connected. */
  public @Nullable InetSocketAddress broker() {
    return broker.get();
  }

  /** How the attempt ended, such as {@code succeeded}; null while it runs. */
  public @Nullable String outcome() {
    Ended end = ended;
    return end == null ? null : end.outcome();
  }

  /** The type of the error; null if there is none, and while the attempt runs. */
  public @Nullable String errorType() {
    Ended end = ended;
    return end == null ? null : end.errorType();
  }

  void ended(String outcome, @Nullable String errorType, @Nullable String message) {
    ended = new Ended(outcome, errorType, message);
  }

  /** The error as an exception without a stack trace; null if there is none. */
  @Nullable Throwable failure() {
    Ended end = ended;
    return end == null || end.errorType() == null ? null : failure(end.errorType(), end.message());
  }

  static Throwable failure(String type, @Nullable String message) {
    return new TaskFailure(type + ": " + message);
  }

  /** The error of a task, of which only the text is known. */
  private static final class TaskFailure extends Exception {
    private static final long serialVersionUID = 1L;

    TaskFailure(String message) {
      super(message, null, false, false);
    }
  }
}
