package dev.warren.it.oneprocess;

import dev.warren.AsyncResult;
import dev.warren.TaskCall;
import dev.warren.Warren;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.TestBroker;
import org.junit.jupiter.api.Tag;

/** Direct tasks that RabbitMQ delivers. */
@Tag(Ci.MAIN_JOB)
class RabbitLifecycleTest extends JobLifecycleContract {

  @Override
  void configure() {
    application.onRabbit(TestBroker.shared().newVirtualHost());
  }

  @Override
  <R> AsyncResult<R> submit(TaskCall<R> call) {
    return application.beans.getBean(Warren.class).pool().applyAsync(call);
  }
}
