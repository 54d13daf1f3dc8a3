package dev.warren.worker.execute;

import static dev.warren.worker.outcome.Outcomes.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.concurrent.Threads;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.outcome.Outcome;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.MDC;
import tools.jackson.databind.json.JsonMapper;

/** Whatever a task throws or leaves behind, its slot is free again, and the next task is clean. */
@Timeout(60)
@Tag("slow")
class HostileTasksTest {

  private static final int DEEP = 100_000;

  static class Tasks {
    @Task("raise")
    public void raise(String what) throws Throwable {
      throw hostile(what);
    }

    @Task("soil")
    public String soil(String item) {
      Thread thread = Thread.currentThread();
      String found =
          "%s %s %s %s"
              .formatted(
                  thread.getName().equals("soiled"),
                  thread.getPriority() == Thread.MAX_PRIORITY,
                  thread.getContextClassLoader() == null,
                  MDC.get("soiled"));
      thread.setName("soiled");
      thread.setPriority(Thread.MAX_PRIORITY);
      thread.setContextClassLoader(null);
      MDC.put("soiled", item);
      thread.interrupt();
      return found;
    }

    @Task("id")
    public String id(TaskContext context) {
      return context.id();
    }
  }

  private static Throwable hostile(String what) {
    return switch (what) {
      case "circle" -> {
        Exception one = new Exception("circle");
        one.initCause(new Exception("two", one));
        yield one;
      }
      case "suppresses itself" -> {
        Exception one = new Exception("suppresses itself");
        Exception two = new Exception("two", one);
        one.addSuppressed(two);
        yield one;
      }
      case "deep" -> {
        Throwable chain = new Exception("innermost");
        for (int i = 0; i < DEEP; i++) {
          chain = new Exception("deep", chain);
        }
        yield chain;
      }
      case "no cause" -> new Broken("no cause", false);
      case "no message" -> new Broken("", true);
      default -> throw new IllegalArgumentException(what);
    };
  }

  /** Its accessors throw. */
  private static final class Broken extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final boolean hidesMessage;

    Broken(String message, boolean hidesMessage) {
      super(message);
      this.hidesMessage = hidesMessage;
    }

    @Override
    public String getMessage() {
      if (hidesMessage) {
        throw new StackOverflowError("even this");
      }
      return super.getMessage();
    }

    @Override
    public synchronized Throwable getCause() {
      throw new IllegalStateException("even this");
    }
  }

  private final JsonMapper mapper = new WireFormat(1_000_000).mapper();
  private final TaskRegistry registry = new TaskRegistry(new WireFormat(1 << 20));

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService timer = Threads.scheduler("test-limits");

  private final ThreadExecutor executor = new ThreadExecutor(registry, timer);

  @BeforeEach
  void register() {
    for (Method method : Tasks.class.getDeclaredMethods()) {
      Task task = method.getAnnotation(Task.class);
      if (task != null) {
        registry.register(task.value(), new Tasks(), method);
      }
    }
  }

  static Stream<Arguments> hostiles() {
    return Stream.of(
        Arguments.of("circle", "Exception", "circle"),
        Arguments.of("suppresses itself", "Exception", "suppresses itself"),
        Arguments.of("deep", "Exception", "deep"),
        Arguments.of("no cause", "Broken", "no cause"),
        Arguments.of("no message", "Broken", ""));
  }

  @ParameterizedTest
  @MethodSource("hostiles")
  void whateverATaskThrowsIsAFailureWithItsType(String what, String type, String message) {
    Outcome outcome = run("raise", what);

    assertThat(outcome).isInstanceOf(Outcome.Failed.class);
    assertThat(outcome.error().type()).isEqualTo(type);
    assertThat(outcome.error().message()).isEqualTo(message);
  }

  @Test
  void whatATaskLeavesInItsThreadDoesNotReachTheNextOne() {
    run("soil", "first");
    assertThat(result(run("soil", "second"))).isEqualTo("false false false null");
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void whatAnItemOfAChunkLeavesInItsThreadDoesNotReachTheNextOne() {
    Outcome outcome = run("celery.map", Map.of("task", "soil"), List.of("first", "second"));

    assertThat(result(outcome))
        .isEqualTo(List.of("false false false null", "false false false null"));
  }

  private Outcome run(String task, Object... args) {
    List<Object> json = Stream.of(args).<Object>map(value -> mapper.valueToTree(value)).toList();
    return executor.run(
        TaskMessage.of("4f5a6b7c-0000-4000-8000-000000000001", task, json, Map.of()),
        () -> false,
        progress -> {});
  }
}
