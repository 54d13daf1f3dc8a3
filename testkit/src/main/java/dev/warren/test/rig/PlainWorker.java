package dev.warren.test.rig;

import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.Threads;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Isolation;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.execute.IsolationRouter;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.runtime.WorkerRuntime;
import dev.warren.worker.telemetry.WorkerTelemetry;
import java.util.List;

/** The worker of a probe without Spring. */
final class PlainWorker {
  private PlainWorker() {}

  /**
   * Returns a worker that has not started. It runs each task in a thread, whatever the task asks
   * for.
   */
  static WorkerRuntime of(Broker broker, WireFormat wire, TaskRegistry tasks, List<String> queues) {
    WorkerProperties properties =
        WorkerProperties.defaults().withConcurrency(Rig.SLOTS).withQueues(queues);

    return new WorkerRuntime(
        broker,
        wire,
        tasks,
        properties,
        Threads.named("warren-test-slot"),
        timer -> IsolationRouter.only(tasks, Isolation.THREAD, new ThreadExecutor(tasks, timer)),
        WorkerTelemetry.NONE,
        WarrenTelemetry.NONE);
  }
}
