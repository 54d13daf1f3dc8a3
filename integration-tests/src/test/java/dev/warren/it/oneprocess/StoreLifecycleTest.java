package dev.warren.it.oneprocess;

import dev.warren.AsyncResult;
import dev.warren.TaskCall;
import dev.warren.it.kit.Ci;
import org.junit.jupiter.api.Tag;

/** Stored tasks that an application without RabbitMQ claims from its store. */
@Tag(Ci.MAIN_JOB)
@Tag(Ci.IN_PROCESS)
class StoreLifecycleTest extends JobLifecycleContract {

  @Override
  <R> AsyncResult<R> submit(TaskCall<R> call) {
    return application.tasks().result(application.tasks().enqueue(call));
  }
}
