package dev.warren;

import dev.warren.WarrenException.ConfigurationException;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/** The method behind a {@link MethodRef}, and its task. Internal and immutable. */
public final class ReferencedMethod {

  /** Whose method a worker calls. */
  public enum Receiver {
    /** Nobody's: {@code Math::sqrt}. */
    NONE,
    /** That of the worker's own object: {@code this::square}. */
    OBJECT,
    /** That of the call's first argument: {@code String::length}. */
    ARGUMENT
  }

  /**
   * A method as a reference names it.
   *
   * @param owner the class of the receiver, which may inherit or override the method
   */
  public record Target(Class<?> owner, Method method, Receiver receiver) {
    /** Returns the target as one line of text. */
    public String toLine() {
      return String.join(
          " ",
          owner.getName(),
          method.getDeclaringClass().getName(),
          method.getName(),
          descriptor(method),
          receiver.name());
    }

    /** Reads {@link #toLine}. The line chooses code, so it must never come from a message. */
    public static Target of(String line, ClassLoader loader) throws ReflectiveOperationException {
      String[] words = line.split(" ", -1);
      return new Target(
          Class.forName(words[0], false, loader),
          find(Class.forName(words[1], false, loader), words[2], words[3]),
          Receiver.valueOf(words[4]));
    }

    @Override
    public String toString() {
      return owner.getSimpleName() + "::" + method.getName();
    }
  }

  /**
   * What a worker makes of a method.
   *
   * @param isTask whether a worker that registers the method's object knows it
   * @param state the fields in which two objects of the receiver's class may differ
   * @param notInChild why a child cannot run it; null if it can
   */
  public record Description(
      Calls.Declared declared, boolean isTask, List<String> state, @Nullable String notInChild) {}

  /** Only Warren's worker implements this, because it has the annotations. */
  public interface Describer {
    Description describe(Target target);

    /** Returns the methods that a class declares as tasks, by their names. */
    Map<String, Target> tasksOf(Class<?> type);
  }

  /** The references of one place in the code, by the class of their receiver. */
  private record Site(Method writeReplace, Map<Class<?>, ReferencedMethod> known) {}

  private static final String RIGHT_FORM =
      "put the code into a method, and pass a reference to it with its values, as in pool.map(this::square, items) or pool.apply(Images::shrink, file, width)";

  private static final ClassValue<Site> SITES =
      new ClassValue<>() {
        @Override
        protected Site computeValue(Class<?> type) {
          try {
            Method writeReplace = type.getDeclaredMethod("writeReplace");
            writeReplace.setAccessible(true);
            return new Site(writeReplace, new ConcurrentHashMap<>());
          } catch (NoSuchMethodException e) {
            throw refused(type.getName() + " is no method reference of Java's");
          } catch (InaccessibleObjectException e) {
            throw new ConfigurationException(
                "Warren cannot read a method reference; add 'opens %s;' to module-info.java"
                    .formatted(type.getPackageName()),
                e);
          }
        }
      };

  private final Target target;
  private final Description description;
  private final TaskRef<?> task;
  private final Function<@Nullable Object[], TaskCall<?>> calls;
  private final @Nullable Object receiver; // only one with state

  /** Binds a method to the object of one reference. */
  private ReferencedMethod(ReferencedMethod method, Object receiver) {
    this.target = method.target;
    this.description = method.description;
    this.receiver = receiver;
    this.task = method.task.referring(this);
    this.calls = arguments -> method.calls.apply(arguments).referring(this);
  }

  private ReferencedMethod(Target target) {
    this.target = target;
    this.receiver = null;
    this.description = describe(target);
    Calls.Declared declared = description.declared();
    // Only the own children of a pool need the method, and a stub has none for them.
    TaskRef<?> named = isStub(target) ? declared.task() : declared.task().referring(this);
    List<JavaType> types = new ArrayList<>(Calls.argumentTypes(target.owner(), declared));
    if (target.receiver() == Receiver.ARGUMENT) {
      types.addFirst(TypeFactory.createDefaultInstance().constructType(target.owner()));
    }
    TaskRef<?> typed = named.typed(List.copyOf(types));
    this.task = typed;
    this.calls =
        target.receiver() == Receiver.ARGUMENT
            ? typed::with
            : Calls.ofMethod(
                target.owner(),
                new Calls.Declared(declared.method(), named, declared.aliases(), declared.queue()));
  }

  static ReferencedMethod of(MethodRef reference) {
    Site site = SITES.get(reference.getClass());
    try {
      if (!(site.writeReplace.invoke(reference) instanceof SerializedLambda lambda)
          || lambda.getImplMethodName().contains("lambda$")) {
        throw lambda();
      }
      Class<?> receiver =
          lambda.getCapturedArgCount() == 0 ? Void.class : lambda.getCapturedArg(0).getClass();
      ReferencedMethod known = site.known.get(receiver);
      if (known == null) {
        known = new ReferencedMethod(target(lambda, receiver, reference.getClass()));
        site.known.put(receiver, known);
      }
      return known.description.state().isEmpty()
          ? known
          : new ReferencedMethod(known, lambda.getCapturedArg(0));
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("the method of a reference cannot be found: " + e, e);
    }
  }

  private static Target target(SerializedLambda lambda, Class<?> receiver, Class<?> site)
      throws ReflectiveOperationException {
    if (lambda.getImplMethodKind() == MethodHandleInfo.REF_newInvokeSpecial) {
      throw refused("a constructor cannot be a task");
    }
    ClassLoader loader = site.getClassLoader();
    Class<?> declaring = Class.forName(lambda.getImplClass().replace('/', '.'), false, loader);
    Method method = find(declaring, lambda.getImplMethodName(), lambda.getImplMethodSignature());
    if (method.isSynthetic() || receiver.isHidden()) {
      throw lambda();
    }
    if (method.getTypeParameters().length > 0) {
      throw new IllegalArgumentException(
          "a worker cannot know the types of the generic method %s; call it from a method with fixed types, and refer to that one"
              .formatted(method.getName()));
    }
    if (Modifier.isStatic(method.getModifiers())) {
      return new Target(declaring, method, Receiver.NONE);
    }
    if (lambda.getCapturedArgCount() == 0) {
      MethodType used =
          MethodType.fromMethodDescriptorString(lambda.getInstantiatedMethodType(), loader);
      return new Target(used.parameterType(0), method, Receiver.ARGUMENT);
    }
    return new Target(ownerOf(receiver, declaring), method, Receiver.OBJECT);
  }

  private static Class<?> ownerOf(Class<?> receiver, Class<?> declaring) {
    boolean isSpringProxy = receiver.getName().contains("$$SpringCGLIB$$");
    Class<?> owner = isSpringProxy ? receiver.getSuperclass() : receiver;
    return Proxy.isProxyClass(owner) ? declaring : owner;
  }

  private static Method find(Class<?> type, String name, String descriptor)
      throws NoSuchMethodException {
    return Stream.of(type.getDeclaredMethods(), type.getMethods())
        .flatMap(Arrays::stream)
        .filter(method -> method.getName().equals(name) && descriptor(method).equals(descriptor))
        .findFirst()
        .orElseThrow(() -> new NoSuchMethodException(type.getName() + "." + name + descriptor));
  }

  private static String descriptor(Method method) {
    return MethodType.methodType(method.getReturnType(), method.getParameterTypes())
        .toMethodDescriptorString();
  }

  private static boolean isStub(Target target) {
    return target.receiver() == Receiver.OBJECT
        && target.owner().isAnnotationPresent(TaskApi.class);
  }

  private static Description describe(Target target) {
    if (isStub(target)) {
      return Calls.of(target.owner()).declared().stream()
          .filter(declared -> declared.method().equals(target.method()))
          .map(declared -> new Description(declared, true, List.of(), null))
          .findFirst()
          .orElseThrow(() -> refused(target + " is a default method, and so no task"));
    }
    return describer(target).describe(target);
  }

  /** Returns the methods that a class declares as tasks, by their names. */
  public static Map<String, Target> tasksOf(Class<?> type) {
    return describer(type).tasksOf(type);
  }

  private static Describer describer(Object target) {
    try {
      return Class.forName("dev.warren.worker.process.NamedMethods$Describing")
          .asSubclass(Describer.class)
          .getConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new ConfigurationException(
          "the reference %s needs the dependency dev.warren:warren-worker; add it, or refer to a stub of an interface with @TaskApi"
              .formatted(target),
          e);
    }
  }

  /** The compiler turns some references into lambdas, which cannot be told from written ones. */
  private static IllegalArgumentException lambda() {
    return new IllegalArgumentException(
        "a lambda cannot be a task, because code and state do not travel; "
            + RIGHT_FORM
            + ". Java also makes a lambda of a reference with super:: or varargs, and of one whose values have mixed classes; name their type, as in List.<Shape>of(circle, square)");
  }

  private static IllegalArgumentException refused(String why) {
    return new IllegalArgumentException(why + "; " + RIGHT_FORM);
  }

  @SuppressWarnings("unchecked") // the compiler has checked the reference
  <R> TaskRef<R> task() {
    return (TaskRef<R>) task;
  }

  @SuppressWarnings("unchecked") // the compiler has checked the reference
  <R> TaskCall<R> call(@Nullable Object... arguments) {
    return (TaskCall<R>) calls.apply(arguments);
  }

  /** Returns the object of the reference; null if there is none, or it has no state. */
  public @Nullable Object receiver() {
    return receiver;
  }

  /** Returns whether an object of a worker can stand for a receiver that has no state. */
  public boolean runsAlikeOn(Object object) {
    Class<?> type = object.getClass();
    return target.receiver() != Receiver.OBJECT
        || ownerOf(type, target.method().getDeclaringClass()) == target.owner();
  }

  /** Returns the error for a {@link #receiver} that is not the one on which a worker would run. */
  public IllegalArgumentException otherObject() {
    return new IllegalArgumentException(
        "%s refers to an object%s, but only the name travels, and the task may run on another object; refer to the object that the worker has registered, or pass its state as an argument. To call the worker's object whatever its state, use a TaskRef or a @TaskApi interface"
            .formatted(target, receiver == null ? "" : " with the fields " + description.state()));
  }

  /**
   * Returns the method for a pool's own children.
   *
   * @throws IllegalArgumentException if a child could not run it as its caller would
   */
  public Target forChildren() {
    if (description.notInChild() != null) {
      throw new IllegalArgumentException(description.notInChild());
    }
    return target;
  }

  /**
   * Checks a task for workers that are not a pool's own children.
   *
   * @throws IllegalArgumentException if it is a method that no such worker can have registered
   */
  public static void requireRegistered(TaskRef<?> task) {
    ReferencedMethod method = task.method();
    if (method != null && !method.description.isTask()) {
      throw new IllegalArgumentException(
          "%s is no task, and a worker runs only what it has registered; annotate a public method with @Task and register its object there, or use a pool with its own children: warren.pool(4)"
              .formatted(method.target));
    }
  }
}
