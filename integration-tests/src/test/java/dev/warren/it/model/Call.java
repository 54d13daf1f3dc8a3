package dev.warren.it.model;

import dev.warren.Chain;
import dev.warren.Shared;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.Workflows;
import dev.warren.it.model.Program.Door;
import dev.warren.it.model.Program.Kind;
import dev.warren.it.model.Program.Line;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A call or a retry, and what its program has done with its id. Times are ticks of the journal. */
final class Call {
  static final long NEVER = Long.MAX_VALUE;

  final Line line;
  final @Nullable Call retryOf;
  final long madeAt = Journal.tick();
  final Supplier<Shared<String>> shared;
  private final String program;

  @Nullable TaskId<Long> id;
  @Nullable TaskCall<Long> sent;

  /** Its task, once that is deleted or the program has ended. */
  @Nullable Life life;

  /** By then the engine had it. */
  long storedBy = NEVER;

  /** By then the caller knew that its task has finished, or is cancelled. */
  long closedBy = NEVER;

  /** Before then, nobody had skipped, retried or deleted its task. */
  long untouchedUntil = NEVER;

  boolean isCancelled;
  boolean isSignalled;
  boolean isFailedByHand;

  Call(String program, Line line, @Nullable Call retryOf, Supplier<Shared<String>> shared) {
    this.shared = shared;
    this.program = program;
    this.line = line;
    this.retryOf = retryOf;
  }

  TaskCall<Long> build() {
    TaskCall<Long> call =
        ModelTasks.of(line.kind()).with(program, line.number()).kwarg("payload", "");
    call = withOptions(call, true);
    if (line.kind() == Kind.WORKFLOW) {
      call =
          Workflows.call(
              Chain.of(call).then(ModelTasks.ECHO.with().countdown(Duration.ofMillis(10))));
    }
    return Customer.labelled(withOptions(call, false), program);
  }

  private TaskCall<Long> withOptions(TaskCall<Long> call, boolean ofTheMethod) {
    for (Option option : line.options()) {
      if (Option.OF_THE_METHOD.contains(option) == ofTheMethod) {
        call = option.apply(call, this);
      }
    }
    return call;
  }

  TaskCall<Long> buildForMap() {
    TaskCall<Long> call = Customer.labelled(ModelTasks.ECHO.with(), program);
    for (Option option : line.options()) {
      call = Option.OF_A_MAP.contains(option) ? option.apply(call, this) : call;
    }
    return call;
  }

  TaskId<Long> id() {
    return Objects.requireNonNull(id);
  }

  String path() {
    return Site.TASKS + "/" + id();
  }

  boolean has(Option option) {
    return line.options().contains(option);
  }

  /** Calls with other headers would be refused for one key, so it has the header's value. */
  String debounceKey() {
    return program + headerValue();
  }

  private String headerValue() {
    return has(Option.HEADER) ? "-" + caller() : "";
  }

  String key() {
    return program + (has(Option.OTHER_KEY) ? "-b" : "-a");
  }

  /** A unique key would be refused beside another key, or another header. */
  String uniqueKey() {
    return Stream.of(Option.ORDER, Option.STRICT, Option.LIMIT, Option.OTHER_KEY)
            .anyMatch(this::has)
        ? key() + headerValue()
        : program + headerValue();
  }

  /** REST's keys are those of a caller, and Java's those of a task. They do not meet. */
  String idempotencyKey() {
    return program + "-" + line.kind() + (line.door() == Door.REST ? "-rest" : "");
  }

  /** The value of its header and its label. */
  String caller() {
    return "of-" + line.number();
  }

  void close() {
    closedBy = Math.min(closedBy, Journal.tick());
  }

  void touch() {
    untouchedUntil = Math.min(untouchedUntil, Journal.tick());
  }

  @Override
  public String toString() {
    return (retryOf == null ? "#" : "the retry of #") + line.number();
  }
}
