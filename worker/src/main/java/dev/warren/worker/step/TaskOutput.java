package dev.warren.worker.step;

import dev.warren.Secret;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import dev.warren.WarrenException;
import dev.warren.schedule.Hash;
import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.step.StepValues;
import dev.warren.wire.step.Writing;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.outcome.SecretTexts;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/**
 * The values and streams of one run. It knows which code a chunk comes from, so that the store can
 * tell a repetition. Thread-safe.
 *
 * <p>That code is a step, or what lies between two steps of the task's thread, or a whole task
 * without steps. Code before a recorded step has had its say, because a step begins only after a
 * {@link #flush}.
 */
public final class TaskOutput {
  /** One try of some code. Guarded by the lock of its output. */
  private static final class Try {
    private final UUID scope;
    private final String code;
    private final Map<String, Integer> counts = new LinkedHashMap<>();
    private boolean hasNews;
    private boolean isOver;

    private Try(UUID scope, String code) {
      this.scope = scope;
      this.code = code;
    }

    private UUID origin() {
      return Hash.uuid(scope, code);
    }
  }

  private static final UUID NO_STEPS = new UUID(0, 0);

  private final String task;
  private final @Nullable StepLine line;
  private final @Nullable SecretTexts secrets;
  private final Thread own = Thread.currentThread(); // the task's thread creates this
  private volatile BooleanSupplier isMuted = () -> false; // set before the task's method is called

  // all guarded by this
  private final Map<Thread, Try> steps = new HashMap<>();
  private UUID scope = NO_STEPS;
  private Try outside = new Try(NO_STEPS, "");
  private @Nullable OutputSender sender;
  private boolean isClosed;

  /** Without a line, the task is not stored, and can have no output. */
  public TaskOutput(String task, @Nullable StepLine line) {
    this.task = task;
    this.line = line;
    this.secrets = line == null ? null : SecretTexts.ofThisThread();
  }

  /**
   * Makes this the output of a durable task.
   *
   * @param muted whether code outside steps only repeats what is recorded, or unwinds
   */
  public synchronized void hasSteps(UUID itsScope, BooleanSupplier muted) {
    scope = itsScope;
    outside = new Try(itsScope, "");
    isMuted = muted;
  }

  // --- what the task says ------------------------------------------------------------------------

  public void publish(TaskValue<?> name, Object value) {
    String json =
        isHeard(mayBeInAStep()) ? written("value '" + name + "'", value, name.type()) : null;
    say(json, (to, text) -> to.publish(name.name(), text));
  }

  public void append(TaskStream<?> stream, Object chunk) {
    append(stepOfThisThread(), stream, chunk);
  }

  public <T> Consumer<T> appender(TaskStream<T> stream) {
    Try step = stepOfThisThread();
    return step == null ? chunk -> append(stream, chunk) : chunk -> append(step, stream, chunk);
  }

  private void append(@Nullable Try step, TaskStream<?> stream, Object chunk) {
    String json =
        isHeard(step != null)
            ? written("a chunk of stream '" + stream + "'", chunk, stream.type())
            : null;
    say(
        json,
        (to, text) -> {
          Try its = step == null ? outside : step;
          if (!its.isOver) {
            int place = its.counts.getOrDefault(stream.name(), 0);
            to.append(its, its::origin, stream.name(), place, text);
            its.counts.put(stream.name(), place + 1);
            its.hasNews = true;
          }
        });
  }

  private void say(@Nullable String json, BiConsumer<OutputSender, String> action) {
    OutputSender to;
    synchronized (this) {
      if (json == null || isClosed) {
        return;
      }
      if (sender == null) {
        sender = new OutputSender(Objects.requireNonNull(line));
      }
      to = sender;
      action.accept(to, json);
    }
    to.keepUp();
  }

  /**
   * A thread without a step of its own works for the only step that runs, as the callback of a
   * client does.
   */
  private synchronized @Nullable Try stepOfThisThread() {
    Try step = steps.get(Thread.currentThread());
    if (step != null || steps.isEmpty() || own.equals(Thread.currentThread())) {
      return step;
    }
    if (steps.size() > 1) {
      throw new IllegalStateException(
          "several steps run, and this thread is none of theirs; take context.appender(stream) inside the step, and append with that");
    }
    return steps.values().iterator().next();
  }

  /** Whether this thread may work for a step. */
  public synchronized boolean mayBeInAStep() {
    return own.equals(Thread.currentThread()) ? steps.containsKey(own) : !steps.isEmpty();
  }

  private boolean isHeard(boolean isInAStep) {
    if (line == null) {
      throw new DoNotRetry(
          "values and streams need a stored task of its own: submit it with StoredTasks.enqueue or POST /api/v1/tasks, to an engine of this release, and not to a pool, as an item or as a replacement; a @Batch task has none");
    }
    return !(line instanceof RehearsalLine) && (isInAStep || !isMuted.getAsBoolean());
  }

  private boolean quotesSecret(Object value) {
    try {
      return secrets != null
          && !secrets.isEmpty()
          && secrets.areQuotedIn(Objects.requireNonNull(line).wire().mapper().valueToTree(value));
    } catch (RuntimeException | StackOverflowError noJson) { // writing it says why
      return true;
    }
  }

  /** A value that quotes a secret of the task is a secret as a whole. */
  private String written(String what, Object value, JavaType type) {
    Objects.requireNonNull(value, () -> what + " must not be null");
    String json =
        new StepValues(Objects.requireNonNull(line).wire())
            .write(
                what,
                CheckedValue.of(quotesSecret(value) ? new Secret.Value(value) : value, type),
                UUID.fromString(task),
                Writing.MOST_BYTES);
    if (json.equals("null")) {
      throw new WarrenException.EncodingException(what + " must not be null as JSON", null);
    }
    return json;
  }

  // --- where its code is -------------------------------------------------------------------------

  /** A try of a step begins on this thread. Call {@link #leave} at its end. */
  synchronized void enter(String step) {
    steps.put(Thread.currentThread(), new Try(scope, "step\n" + step));
  }

  synchronized void leave() {
    Objects.requireNonNull(steps.remove(Thread.currentThread())).isOver = true;
  }

  /** What the task's thread appends from now on comes after a step. */
  synchronized void passes(String step) {
    if (own.equals(Thread.currentThread())) {
      outside = new Try(scope, "after\n" + step);
    }
  }

  /** The code of this thread has come to its end without a failure. Then as {@link #flush}. */
  public void succeeded() {
    synchronized (this) {
      Try its =
          steps.getOrDefault(
              Thread.currentThread(), own.equals(Thread.currentThread()) ? outside : null);
      if (its != null && its.hasNews) {
        OutputSender to = Objects.requireNonNull(sender);
        its.counts.forEach((stream, count) -> to.append(its, its::origin, stream, count, null));
        its.hasNews = false;
        its.isOver = steps.containsKey(Thread.currentThread());
      }
    }
    flush();
  }

  /** As {@link OutputSender#flush}. */
  void flush() {
    sender().ifPresent(OutputSender::flush);
  }

  /** As {@link OutputSender#isReleased}. */
  boolean isReleased() {
    return sender().filter(OutputSender::isReleased).isPresent();
  }

  /** Sends what is left, and takes no more. Never throws. */
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    sender().ifPresent(OutputSender::close);
  }

  private synchronized Optional<OutputSender> sender() {
    return Optional.ofNullable(sender);
  }
}
