package dev.warren.it.oneprocess;

import dev.warren.AsyncResult;
import dev.warren.TaskCall;
import dev.warren.Warren;
import dev.warren.it.kit.Ci;
import org.junit.jupiter.api.Tag;

/** Direct tasks of an application without RabbitMQ. */
@Tag(Ci.MAIN_JOB)
@Tag(Ci.IN_PROCESS)
class MemoryLifecycleTest extends JobLifecycleContract {

  @Override
  <R> AsyncResult<R> submit(TaskCall<R> call) {
    return application.beans.getBean(Warren.class).pool().applyAsync(call);
  }
}
