package dev.warren.worker;

import dev.warren.Group;
import dev.warren.Signal;
import dev.warren.TaskCall;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kotlin.internal.LowPriorityInOverloadResolution;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/**
 * The steps of a task with {@link Durable}; a part of {@link TaskContext}. In any other task, these
 * methods throw {@link IllegalStateException}.
 *
 * <p>The store records each step under its name. After a wait, a crash or a retry, the method is
 * called again, and recorded steps return their values without running. So code outside steps runs
 * many times, and must decide alike each time: put clocks, random numbers and all effects into
 * steps. A name occurs once in a run; a loop says {@code "page-" + i}.
 *
 * <p>A wait unwinds the method with an {@link Error}, and frees the slot. Catching it is useless:
 * the run then neither succeeds nor begins another step.
 *
 * <p>Only the task's own thread has an order. A step in another thread, or in a parallel stream, is
 * found by its name alone, so an undeclared rename runs it again. A wait, and the end of a run, let
 * running steps finish first; after a cancel, for 30 s at most.
 *
 * <p>The task's time limits apply to each run. Its retries and its lost workers count only since
 * the last new step, and {@code expires} only until the first run.
 *
 * <p>A task has at most 10,000 steps, of 256 KiB each and 16 MiB in all. Beyond that, and for a
 * repeated name, it is held, as it is if its code does not fit its recorded steps.
 */
public interface Steps {
  /** The code of a step with a value. */
  @FunctionalInterface
  interface StepBody<T extends @Nullable Object, E extends Exception> extends Callable<T> {
    @Override
    T call() throws E;
  }

  /** The code of a step without a value. */
  @FunctionalInterface
  interface StepAction<E extends Exception> extends Action {
    @Override
    void run() throws E;
  }

  /** As above, for {@link KotlinSteps}. */
  @FunctionalInterface
  interface Action {
    void run() throws Exception;
  }

  /**
   * Runs code unless its step is recorded, and returns the value after a round trip through JSON.
   * Blocks until the store has committed it. The code runs again if its worker dies before that;
   * see {@link #idempotencyKey}. It may call {@link #undoWith}, but no other step.
   *
   * <p>If the code's exception leaves the task, also as a cause or a suppressed one, a resume or a
   * retry runs the step again. So it does if the task throws {@link RetryLater} or {@link Snooze}
   * before its next step. Any other failure counts as handled: later runs get an exception of the
   * same class, with the same message, causes and plain fields. A back-off of half a second or more
   * frees the slot.
   */
  @LowPriorityInOverloadResolution
  default <T extends @Nullable Object, E extends Exception> T step(
      String name, Class<T> type, StepBody<T, E> body) throws E {
    throw notDurable();
  }

  /** As above, for a generic type. */
  @LowPriorityInOverloadResolution
  default <T extends @Nullable Object, E extends Exception> T step(
      String name, TypeReference<T> type, StepBody<T, E> body) throws E {
    throw notDurable();
  }

  /** As above, without a value. */
  @LowPriorityInOverloadResolution
  default <E extends Exception> void step(String name, StepAction<E> action) throws E {
    step(name, Object.class, nothing(action));
  }

  /** As {@link #step(String, Class, StepBody)}, with its own tries. */
  @LowPriorityInOverloadResolution
  default <T extends @Nullable Object, E extends Exception> T step(
      String name, Retry retry, Class<T> type, StepBody<T, E> body) throws E {
    throw notDurable();
  }

  /** As above, for a generic type. */
  @LowPriorityInOverloadResolution
  default <T extends @Nullable Object, E extends Exception> T step(
      String name, Retry retry, TypeReference<T> type, StepBody<T, E> body) throws E {
    throw notDurable();
  }

  /** As above, without a value. */
  @LowPriorityInOverloadResolution
  default <E extends Exception> void step(String name, Retry retry, StepAction<E> action) throws E {
    step(name, retry, Object.class, nothing(action));
  }

  @SuppressWarnings("NullAway") // the value of such a step is null
  private static <E extends Exception> StepBody<Object, E> nothing(StepAction<E> action) {
    return () -> {
      action.run();
      return null;
    };
  }

  /**
   * As {@link #step}, in a transaction of the application's database that takes effect once, as
   * with {@link Task#once}. Needs the dependency {@code warren-jdbc-spring-boot-starter}.
   */
  @LowPriorityInOverloadResolution
  default <T extends @Nullable Object, E extends Exception> T stepOnce(
      String name, Class<T> type, StepBody<T, E> body) throws E {
    throw notDurable();
  }

  /** As above, with its own tries. */
  @LowPriorityInOverloadResolution
  default <T extends @Nullable Object, E extends Exception> T stepOnce(
      String name, Retry retry, Class<T> type, StepBody<T, E> body) throws E {
    throw notDurable();
  }

  /** Returns the store's time when a run first got here. */
  default Instant now(String name) {
    throw notDurable();
  }

  /**
   * Guards steps that a new version adds. Returns false for a task that had already passed this
   * place without them, and the same in each run.
   */
  default boolean since(String change) {
    throw notDurable();
  }

  /**
   * Declares that a step had another name in an earlier version. Call it before the step. Both
   * names may end with {@code *}, which stands for any rest.
   */
  default void renamed(String before, String now) {
    throw notDurable();
  }

  /**
   * Declares that an earlier version had a step that this one lacks. Call it where the step was, or
   * earlier. The name may end with {@code *}. A dropped undo call still runs.
   */
  default void dropped(String name) {
    throw notDurable();
  }

  /**
   * Drops all steps, and lets this task go on as another call: under the same id, with the same
   * options and untaken signals. Its handles wait on. Undo calls are dropped, and children that
   * still run go on by themselves. Never returns.
   *
   * @param call has arguments of at most 256 KiB, and no options
   */
  default <R> R continueAs(TaskCall<R> call) {
    throw notDurable();
  }

  /**
   * A UUID for the step that runs on this thread, which is the same whenever this task or a retry
   * of it runs that step. Pass it to services that detect repeated requests. A step that was
   * undone, or is repeated on request, gets a new one. If an {@link #undoWith} outside the steps
   * has run since the step failed, this method holds the retry until a person chooses the key.
   *
   * @throws IllegalStateException outside a step
   */
  default String idempotencyKey() {
    throw notDurable();
  }

  /**
   * Records a call that runs if this task fails for good or is cancelled. Such calls run one after
   * the other, the newest first, each as a stored task. One that fails does not stop the others.
   * They begin when no child and no {@link #stepOnce} can still commit, and inside this task's
   * ordered key.
   *
   * <p>In another thread, call it inside its step; elsewhere it holds the task. Inside a step, its
   * first call counts for all tries, unless the step is a {@link #stepOnce}. Several steps may then
   * use one name: the later calls are listed as {@code name of 'step'}. A call that equals an
   * earlier one of its name runs once, unless a codec hides the arguments.
   *
   * <p>A cancelled task is replayed for at most 10 s, to reach this call; again if that has
   * recorded one. If the replay fails, the task warns. If no worker has replayed it after 5
   * minutes, a second cancel ends it without, and warns too. So does the first cancel in a queue
   * that is held for review after a restore.
   *
   * <p>If a call fails, {@code warren.undo} is held, and a plain retry of the task or of an
   * ancestor is refused. Resume the undo, or retry its failed calls. To give it up, cancel it.
   *
   * @param call is neither unique nor debounced
   */
  default void undoWith(String name, TaskCall<?> call) {
    throw notDurable();
  }

  /** Waits for a time, by the store's clock and from the first time that a run gets here. */
  default void sleep(String name, Duration time) {
    throw notDurable();
  }

  /** Waits until a timestamp. */
  default void sleepUntil(String name, Instant timestamp) {
    throw notDurable();
  }

  /**
   * Waits for a signal, and takes it. Signals of one name are taken in the order of their arrival.
   * One whose value does not fit is set aside, and the wait goes on.
   *
   * @return empty after the timeout. That is recorded, so a later signal is left for a later wait
   */
  default <T> Optional<T> awaitSignal(String name, Signal<T> signal, Duration timeout) {
    throw notDurable();
  }

  /** As above, until the signal comes or the task is cancelled. */
  default <T> T awaitSignal(String name, Signal<T> signal) {
    throw notDurable();
  }

  /**
   * Waits for the first of several signals, children and a time-out. It takes at most one signal;
   * the children go on.
   */
  default Race.Winner awaitFirst(String name, Race race) {
    throw notDurable();
  }

  /**
   * Starts a child: a stored task on this task's queue, unless the call names another. It gets this
   * task's headers, and an id that follows from this task's id and the name. It is cancelled if
   * this task fails for good or is cancelled. A retry of this task's attempt does not start it
   * again.
   *
   * <p>If its failure leaves the method, a resume starts it again, with the failed members of its
   * group. A durable child or a workflow then keeps its steps. If you have retried the child
   * yourself, the parent takes that result. A {@code strictlyInOrder} key that the child has
   * stopped admits its next try and the undo calls of its ancestors, but no other task. While this
   * task still waits for the child among others, a retry of the child takes the failure's place.
   *
   * @param call is neither unique nor debounced. It gets this task's labels and trace. If it has
   *     this task's ordered key, it is refused when the task waits for it
   */
  default <R> Subtask<R> start(String name, TaskCall<R> call) {
    throw notDurable();
  }

  /**
   * As above, for each call of a group. The steps are named {@code name[0]}, {@code name[1]}, ….
   */
  default <R> List<Subtask<R>> start(String name, Group<R> group) {
    throw notDurable();
  }

  /** Waits until all of these children have ended, with or without success. */
  default void awaitAll(Collection<? extends Subtask<?>> children) {
    throw notDurable();
  }

  /** Waits until one of these children has ended, and returns it. The others go on. */
  default <S extends Subtask<?>> S awaitAny(String name, Collection<S> children) {
    throw notDurable();
  }

  /** Starts a child, and returns its result. Throws as {@link Subtask#get}. */
  default <R> R apply(String name, TaskCall<R> call) {
    return start(name, call).get();
  }

  /**
   * Starts children, waits for all of them, and returns their results in the order of the calls.
   * Throws as {@link Subtask#get}, for the first call without a result.
   */
  default <R> List<R> apply(String name, Group<R> group) {
    List<Subtask<R>> children = start(name, group);
    awaitAll(children);
    return children.stream().map(Subtask::get).toList();
  }

  private static IllegalStateException notDurable() {
    return new IllegalStateException("only a task with @Durable has steps");
  }
}
