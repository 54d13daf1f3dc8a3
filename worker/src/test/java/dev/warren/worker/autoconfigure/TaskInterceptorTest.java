package dev.warren.worker.autoconfigure;

import static dev.warren.worker.outcome.Outcomes.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.concurrent.Threads;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.TaskInterceptor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.outcome.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.Ordered;
import tools.jackson.databind.json.JsonMapper;

class TaskInterceptorTest {
  public static class Tasks {
    @Task(value = "half", maxRetries = 1, retryOn = IOException.class)
    public int half(int number) throws IOException {
      if (number % 2 != 0) {
        throw new IOException("odd");
      }
      return number / 2;
    }
  }

  public static class Bookings {
    @Task(value = "pay.book", once = true)
    public void book() {}
  }

  private record Noting(int order, List<String> notes) implements TaskInterceptor, Ordered {
    @Override
    public Object around(TaskContext context, Callable<Object> next) throws Exception {
      notes.add(order + " enters " + context.name());
      try {
        return next.call();
      } finally {
        notes.add(order + " leaves");
      }
    }

    @Override
    public int getOrder() {
      return order;
    }
  }

  private final JsonMapper mapper = new WireFormat(1_000_000).mapper();
  private final TaskRegistry registry = new TaskRegistry(new WireFormat(1 << 20));
  private final List<String> notes = new ArrayList<>();

  @AutoClose
  private final AnnotationConfigApplicationContext beans = new AnnotationConfigApplicationContext();

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService timer = Threads.scheduler("test");

  @Test
  void interceptorsNestByTheirOrder() {
    start(Tasks.class, new Noting(2, notes), new Noting(1, notes));

    assertThat(result(run("half", 8))).isEqualTo(4);
    assertThat(notes).containsExactly("1 enters half", "2 enters half", "2 leaves", "1 leaves");
  }

  @Test
  void anInterceptorRunsForEachItemOfAMap() {
    start(Tasks.class, new Noting(1, notes));

    assertThat(result(run("celery.map", Map.of("task", "half"), List.of(2, 4))))
        .isEqualTo(List.of(1, 2));
    assertThat(notes).containsExactly("1 enters half", "1 leaves", "1 enters half", "1 leaves");
  }

  @Test
  void theRulesForRetriesSeeTheTasksOwnException() {
    start(Tasks.class, new Noting(1, notes));

    Outcome outcome = run("half", 3);

    assertThat(outcome).isInstanceOf(Outcome.Retry.class);
    assertThat(outcome.error().type()).isEqualTo("IOException");
  }

  @Test
  void aTaskThatAnInterceptorSkipsFails() {
    start(Tasks.class, (context, next) -> 0);

    Outcome outcome = run("half", 8);

    assertThat(outcome).isInstanceOf(Outcome.Failed.class);
    assertThat(outcome.error().message()).contains("TaskInterceptorTest", "without running");
  }

  @Test
  void aTaskWithOnceStopsTheStartWithoutTheModuleForJdbc() {
    assertThatThrownBy(() -> start(Bookings.class))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll("pay.book", "warren-jdbc-spring-boot-starter");
  }

  private void start(Class<?> tasks, TaskInterceptor... interceptors) {
    beans.register(tasks);
    for (int i = 0; i < interceptors.length; i++) {
      beans.getBeanFactory().registerSingleton("interceptor" + i, interceptors[i]);
    }
    beans.refresh();
    new TaskBeans(beans, registry).register();
  }

  private Outcome run(String task, Object... arguments) {
    List<Object> args = new ArrayList<>();
    for (Object argument : arguments) {
      args.add(mapper.valueToTree(argument));
    }
    return new ThreadExecutor(registry, timer)
        .run(TaskMessage.of("id", task, args, Map.of()), () -> false, progress -> {});
  }
}
