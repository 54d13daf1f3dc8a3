package dev.warren.benchmark;

import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.outcome.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;

/** Calls of an executor by so many threads, each as soon as the one before has ended. */
final class Calls {

  private final TaskExecutor executor;
  private final TaskMessage task;

  /** One round: its tasks a second, and the processor time for each task. */
  record Measured(double perSecond, double cpuMicros) {}

  Calls(TaskExecutor executor, WireFormat wire) {
    this.executor = executor;
    TaskMessage written =
        TaskMessage.of(
            "00000000-0000-4000-8000-000000000000",
            NothingWorker.NOTHING.name(),
            List.of(1),
            Map.of());
    this.task = Objects.requireNonNull(wire.readTask(wire.writeTask(written)).value());
  }

  /** One round; fails at the first task that does. */
  Measured round(int threads, Duration time) throws Exception {
    Processes own = new Processes(List.of(ProcessHandle.current()));
    double microsBefore = own.liveMicros();
    long began = System.nanoTime();
    long end = began + time.toNanos();
    long[] counts = Callers.inThreads(threads, () -> LongStream.of(callUntil(end)));
    double seconds = (System.nanoTime() - began) / 1e9;
    double calls = (double) LongStream.of(counts).sum();
    return new Measured(calls / seconds, (own.liveMicros() - microsBefore) / calls);
  }

  private long callUntil(long end) {
    long calls = 0;
    for (; System.nanoTime() - end < 0; calls++) {
      Outcome outcome = executor.run(task, () -> false, progress -> {}, stuck -> {});
      if (outcome.error() != null) {
        throw new IllegalStateException(outcome.toString());
      }
    }
    return calls;
  }
}
