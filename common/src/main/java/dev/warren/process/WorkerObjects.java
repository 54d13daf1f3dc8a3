package dev.warren.process;

import dev.warren.ReferencedMethod;
import dev.warren.TaskRef;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The objects on which workers run tasks, as far as this JVM knows them. Only the name of a method
 * reference travels, so a reference to another object with state would silently run on the
 * worker's. Thread-safe.
 */
@NullMarked
public final class WorkerObjects {
  private static final ClassValue<CopyOnWriteArrayList<WeakReference<Object>>> REGISTERED =
      new ClassValue<>() {
        @Override
        protected CopyOnWriteArrayList<WeakReference<Object>> computeValue(Class<?> type) {
          return new CopyOnWriteArrayList<>();
        }
      };

  private static final List<Predicate<Object>> CONTAINERS = new CopyOnWriteArrayList<>();

  private WorkerObjects() {}

  /** Notes an object that a worker has registered, without keeping it alive. */
  public static void add(Object object) {
    List<WeakReference<Object>> known = REGISTERED.get(object.getClass());
    known.removeIf(one -> one.refersTo(null));
    if (known.stream().noneMatch(one -> one.refersTo(object))) {
      known.add(new WeakReference<>(object));
    }
  }

  /**
   * Accepts the objects of a container, such as Spring, which gives each worker the same.
   *
   * @return removes the container again
   */
  public static Runnable addContainer(Predicate<Object> manages) {
    CONTAINERS.add(manages);
    return () -> CONTAINERS.remove(manages);
  }

  /** As below, if the workers of the task's queue are not known. */
  public static void requireReceiver(TaskRef<?> task) {
    requireReceiver(task, List::of);
  }

  /**
   * Checks that a task which comes from a method reference will run on that reference's object, or
   * on an equal one.
   *
   * @param serving returns the objects that this process runs the task on, for the call's queue
   * @throws IllegalArgumentException if it may run on another object
   */
  public static void requireReceiver(TaskRef<?> task, Supplier<List<Object>> serving) {
    ReferencedMethod method = task.method();
    if (method == null) {
      return;
    }
    Object receiver = method.receiver();
    List<Object> objects = serving.get();
    for (Object object : objects) {
      if (receiver == null ? !method.runsAlikeOn(object) : !receiver.equals(object)) {
        throw method.otherObject();
      }
    }
    if (objects.isEmpty() && receiver != null && !isKnown(receiver)) {
      throw method.otherObject();
    }
  }

  private static boolean isKnown(Object receiver) {
    return REGISTERED.get(receiver.getClass()).stream().anyMatch(one -> receiver.equals(one.get()))
        || CONTAINERS.stream().anyMatch(container -> container.test(receiver));
  }
}
