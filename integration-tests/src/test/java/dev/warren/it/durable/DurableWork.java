package dev.warren.it.durable;

import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Tasks whose code a test supplies, for a worker in the tests' own JVM. */
@Component
class DurableWork {
  static final TaskRef<Object> RUN = TaskRef.of("d.run", Object.class);
  static final TaskRef<Object> STRICT = TaskRef.of("d.strict", Object.class);
  static final TaskRef<Object> PLAIN = TaskRef.of("d.plain", Object.class);
  static final TaskRef<Integer> ADD = TaskRef.of("d.add", Integer.class);
  static final TaskRef<Integer> SUM = TaskRef.of("d.sum", Integer.class);

  /** A "no" without a constructor for a message. */
  static final class Declined extends Exception {
    private static final long serialVersionUID = 1L;
    final int code;

    Declined(int code, Throwable cause) {
      super("declined with " + code, cause);
      this.code = code;
    }
  }

  /** The code of a task. */
  interface Code {
    @Nullable Object run(TaskContext context) throws Exception;
  }

  private static final Map<String, Code> CODE = new ConcurrentHashMap<>();

  /** Returns a call of a durable task with this code. */
  static TaskCall<Object> durable(Code code) {
    return RUN.with(keep(code));
  }

  /** Returns a call of a task with {@code @Durable} and this code. */
  static TaskCall<Object> strict(Code code) {
    return STRICT.with(keep(code));
  }

  /** Returns a call of an ordinary task with this code. */
  static TaskCall<Object> plain(Code code) {
    return PLAIN.with(keep(code));
  }

  /** Gives a call other code, as a new version of its task would. */
  static void deploy(TaskCall<?> call, Code code) {
    CODE.put(String.valueOf(call.args().get(0)), code);
  }

  private static String keep(Code code) {
    String key = UUID.randomUUID().toString();
    CODE.put(key, code);
    return key;
  }

  @Durable(value = "d.run", tries = 1, failOn = NumberFormatException.class)
  @Task(backoff = "10ms")
  public @Nullable Object run(String code, TaskContext context) throws Exception {
    return CODE.get(code).run(context);
  }

  @Durable(value = "d.strict", backoff = "10ms", failOn = Declined.class)
  public @Nullable Object holding(String code, TaskContext context) throws Exception {
    return CODE.get(code).run(context);
  }

  @Task(value = "d.plain", backoff = "10ms")
  public @Nullable Object ordinary(String code, TaskContext context) throws Exception {
    return CODE.get(code).run(context);
  }

  @Task("d.add")
  public int add(int one, int other) {
    return one + other;
  }

  @Task("d.sum")
  public int sum(List<Integer> numbers) {
    return numbers.stream().mapToInt(Integer::intValue).sum();
  }
}
