package dev.warren.worker.process;

import dev.warren.concurrent.TaskWaits;
import dev.warren.concurrent.Threads;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.ChunkItems;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.PackedValues;
import dev.warren.worker.CaptureLogs;
import dev.warren.worker.Task;
import dev.warren.worker.chunk.ChunkLog;
import dev.warren.worker.declare.PlainTasks;
import dev.warren.worker.execute.DeliveryInfo;
import dev.warren.worker.execute.ProgressReports;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.log.TaskLogContext;
import dev.warren.worker.log.TaskLogs;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.step.StepLine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the tasks that a child gets from its worker, one after the other. */
public final class ChildTasks {

  private static final Logger log = LoggerFactory.getLogger(ChildTasks.class);

  private final TaskFrames frames;
  private final WireFormat wire;
  private final ThreadExecutor executor;
  private final Runnable preparation;

  private final WarrenTelemetry telemetry;
  private final OrphanReaper descendants = new OrphanReaper();

  /** Interrupts tasks at their soft time limits. */
  private final ScheduledExecutorService timer = Threads.scheduler("warren-child-timer");

  /**
   * @param stackAt as for {@link ThreadExecutor}
   * @param preparation runs once, before the first task
   * @param telemetry continues the trace of each task
   */
  public ChildTasks(
      TaskRegistry registry,
      CaptureLogs logs,
      double stackAt,
      Runnable preparation,
      WarrenTelemetry telemetry) {
    this.telemetry = telemetry;
    this.wire = registry.wire();
    this.frames = new TaskFrames(wire);
    this.executor = new ThreadExecutor(registry, timer, TaskLogs.of(logs), stackAt);
    this.preparation = preparation;
  }

  void prepare(ChunkLog chunks) {
    try {
      warmUp(chunks);
    } catch (RuntimeException e) { // the application's Jackson modules take part
      log.debug("Failed to warm up", e);
    }
    preparation.run();
  }

  /**
   * Loads the classes that each run needs, which would count against the first task's time limit.
   * The chunk has a registry of its own, so no interceptor or codec of the application sees it.
   */
  private void warmUp(ChunkLog chunks) {
    TaskRegistry registry = new TaskRegistry(wire.withoutCodecs());
    PlainTasks.register(new WarmUp(), registry);
    PackedValues item = wire.pack();
    item.appendInteger(1);
    TaskMessage chunk =
        new ChunkItems("warm-up", false, 1, item, List.of())
            .asArgumentOf(TaskMessage.of("warm-up", "", List.of(), Map.of()).replyingTo("warren."))
            .limitedTo(Duration.ofHours(1));
    TaskMessage task = Objects.requireNonNull(frames.task(frames.run(chunk)).value());
    frames.done(task, new ThreadExecutor(registry, timer).runInChild(task, progress -> {}, chunks));
  }

  /** The task of {@link #warmUp}. */
  public static final class WarmUp {
    @Task("warm-up")
    public int run(int item) {
      return item;
    }
  }

  /** Runs tasks in the calling thread until the process ends. */
  void run(ParentConnection line, ChunkLog chunks) {
    Thread.currentThread().setName("warren-task");
    descendants.watch(timer);
    line.onLog(asked -> frames.lines(executor.lines(TaskFrames.id(asked))));
    while (true) {
      try {
        Frame next = line.nextTask();
        Decoded<TaskMessage> task = frames.task(next);
        if (task.value() == null) {
          line.say(frames.unread(task));
        } else {
          run(line, chunks, task.value(), next.type() == Frame.Type.RESUME);
        }
      } catch (InterruptedException e) { // left behind by a task
        log.debug("Ignored an interrupt that belongs to no task");
      }
    }
  }

  private void run(ParentConnection line, ChunkLog chunks, TaskMessage task, boolean isDurable) {
    TaskLogContext.put(task, DeliveryInfo.queue(task));
    ChunkLog chunk = ChunkMessage.isItemized(task) ? chunks : null;
    descendants.taskBegins();
    line.onPing(TaskWaits.begin(() -> {})::awaitedQueuesOfChild);
    Outcome outcome;
    WarrenTelemetry.Scope trace = telemetry.resume(task);
    try (ProgressReports reports =
        new ProgressReports(progress -> line.say(TaskFrames.progress(progress)), timer)) {
      outcome =
          isDurable
              ? StepLine.during(
                  new StepFrames(line, wire, telemetry),
                  () -> executor.runInChild(task, reports, chunk))
              : executor.runInChild(task, reports, chunk);
    } finally {
      line.onPing(Set::of);
      trace.close();
      TaskLogContext.clear();
    }
    Frame done = frames.done(task, outcome);
    descendants.taskEnded();
    line.say(done);
  }
}
