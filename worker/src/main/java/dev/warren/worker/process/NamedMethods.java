package dev.warren.worker.process;

import dev.warren.Calls;
import dev.warren.ReferencedMethod;
import dev.warren.ReferencedMethod.Receiver;
import dev.warren.ReferencedMethod.Target;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.process.MethodFile;
import dev.warren.process.StaticFields;
import dev.warren.worker.Batch;
import dev.warren.worker.declare.DeclaredTask;
import dev.warren.worker.declare.PlainTasks;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.reflect.BeanMethod;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/** Turns the methods that a pool names by reference into tasks, in the pool and in its children. */
public final class NamedMethods {

  private NamedMethods() {}

  /** Describes a method to its caller. {@link ReferencedMethod} finds this class by its name. */
  public static final class Describing implements ReferencedMethod.Describer {
    @Override
    public ReferencedMethod.Description describe(Target target) {
      DeclaredTask declared = declared(target);
      DeclaredTask task = declared == null ? undeclared(target) : declared;
      if (task.method().isAnnotationPresent(Batch.class)) {
        throw new IllegalArgumentException(
            target
                + " takes the lists of a batch; call it by a TaskRef, or by the interface of its single calls");
      }
      Calls.Declared api = task.api();
      boolean hasObject = target.receiver() == Receiver.OBJECT;
      List<String> state = hasObject ? state(target.owner()) : List.of();
      return new ReferencedMethod.Description(
          api == null
              ? new Calls.Declared(task.method(), reference(task, target.owner()), List.of(), null)
              : api,
          declared != null,
          state,
          hasObject ? notInChild(target, state) : null);
    }

    @Override
    public Map<String, Target> tasksOf(Class<?> type) {
      Map<String, Target> targets = new HashMap<>();
      for (DeclaredTask task : PlainTasks.of(type)) {
        task.names()
            .forEach(name -> targets.put(name, new Target(type, task.method(), Receiver.OBJECT)));
      }
      return targets;
    }
  }

  /** Returns the task that a worker finds when it registers the method's object; else null. */
  private static @Nullable DeclaredTask declared(Target target) {
    if (target.receiver() == Receiver.ARGUMENT) {
      return null;
    }
    List<DeclaredTask> tasks = PlainTasks.of(target.owner());
    DeclaredTask found =
        tasks.stream()
            .filter(task ->
                isSame(task.method(), target.method())
                    || (task.api() != null && isSame(task.api().method(), target.method())))
            .findFirst()
            .orElse(null);
    if (found != null
        && tasks.stream().filter(task -> task.name().equals(found.name())).count() > 1) {
      throw BeanMethod.refused(
          found.method(),
          "two tasks are named '%s'; give one another name in its @Task".formatted(found.name()));
    }
    return found;
  }

  private static boolean isSame(Method one, Method other) {
    return Modifier.isPrivate(one.getModifiers() | other.getModifiers())
        ? one.equals(other)
        : one.getName().equals(other.getName())
            && Arrays.equals(one.getParameterTypes(), other.getParameterTypes());
  }

  /** The name has the parameters' types, which tell overloaded methods apart. */
  private static DeclaredTask undeclared(Target target) {
    Method method = target.method();
    String name =
        Arrays.stream(method.getParameterTypes())
            .map(Class::getTypeName)
            .collect(
                Collectors.joining(
                    ",",
                    target.owner().getName()
                        + (target.receiver() == Receiver.ARGUMENT ? "::" : ".")
                        + method.getName()
                        + "(",
                    ")"));
    return new DeclaredTask(method, List.of(name), null, null, null);
  }

  private static TaskRef<?> reference(DeclaredTask task, Class<?> owner) {
    Method method = task.method();
    TypeFactory types = TypeFactory.createDefaultInstance();
    JavaType declaring = types.constructType(owner).findSuperType(method.getDeclaringClass());
    Type result =
        method.getReturnType().isPrimitive() || declaring == null
            ? MethodType.methodType(method.getReturnType()).wrap().returnType()
            : types.resolveMemberType(method.getGenericReturnType(), declaring.getBindings());
    return TaskRef.of(
        task.name(),
        new TypeReference<Object>() {
          @Override
          public Type getType() {
            return result;
          }
        });
  }

  /** Returns the fields in which two objects of a class may differ. */
  private static List<String> state(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(owner -> Arrays.stream(owner.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .filter(field -> field.getType() != Warren.class || !PlainChild.takesWarren(type))
        .filter(field -> !isConstant(field))
        .map(Field::getName)
        .toList();
  }

  /** Returns why a child's own object would not be like the caller's; null if it would. */
  private static @Nullable String notInChild(Target target, List<String> fields) {
    if (fields.isEmpty() && PlainChild.canCreate(target.owner())) {
      return null;
    }
    return "%s refers to an object %s, and state does not travel to a child; pass what it needs as arguments of a static method, as in pool.apply(Images::shrink, file, width)"
        .formatted(
            target, fields.isEmpty() ? "that a child cannot create" : "with the fields " + fields);
  }

  /** Returns whether a field is like {@code final int size = 8}, and so the same in each object. */
  private static boolean isConstant(Field field) {
    if (!Modifier.isFinal(field.getModifiers())) {
      return false;
    }
    Class<?> owner = field.getDeclaringClass();
    try (InputStream code =
        owner.getResourceAsStream("/" + owner.getName().replace('.', '/') + ".class")) {
      return code != null
          && ClassFile.of().parse(code.readAllBytes()).fields().stream()
              .filter(one -> one.fieldName().equalsString(field.getName()))
              .anyMatch(one -> one.findAttribute(Attributes.constantValue()).isPresent());
    } catch (IOException | IllegalArgumentException unreadable) {
      return false;
    }
  }

  /**
   * Registers a method, unless it is a task of the pool's classes.
   *
   * @param objects returns the object of a class; only a child needs a real one
   * @throws ConfigurationException if the method cannot be a task
   */
  public static void register(
      Target target, TaskRegistry registry, Function<Class<?>, Object> objects) {
    DeclaredTask task = Objects.requireNonNullElseGet(declared(target), () -> undeclared(target));
    Class<?> owner = target.owner();
    if (registry.has(task.name(), owner)) {
      return;
    }
    Method method = task.method();
    if (task.isOnce() || task.isDurable() || SpringNeed.isAnnotated(method)) {
      throw BeanMethod.refused(
          method,
          "its annotations take effect only on a public @Task of the pool's classes; use warren.pool(4, %s.class)"
              .formatted(owner.getSimpleName()));
    }
    Object receiver = target.receiver() == Receiver.OBJECT ? objects.apply(owner) : owner;
    task.register(
        registry, new BeanMethod(receiver, method, method, owner, owner, false, target.receiver()));
  }

  /**
   * Lets a pool's process run the methods that its pool names. Has no effect in other processes.
   *
   * @param existing returns the object of a class that this process has anyway, or null
   * @param warren for the constructors that take one
   */
  public static void follow(
      TaskRegistry registry,
      Function<Class<?>, @Nullable Object> existing,
      Supplier<@Nullable Warren> warren) {
    if (System.getProperty(MethodFile.PROPERTY) == null) {
      return;
    }
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    Map<Class<?>, Object> objects = new HashMap<>(); // the registry looks up one name at a time
    Function<Class<?>, Object> creation =
        type -> Objects.requireNonNullElseGet(existing.apply(type), () -> create(type, warren));
    registry.beforeFirstCall(name -> {
      try {
        MethodFile.Entry entry = MethodFile.find(name, loader);
        if (entry != null) {
          Target target = entry.target();
          StaticFields.noteInitialValues(target.owner());
          if (entry.isReference()) {
            register(target, registry, type -> objects.computeIfAbsent(type, creation));
          }
          StaticFields.requireValues(target, entry.staticFields());
        }
      } catch (ConfigurationException e) {
        registry.refuse(name, e);
      } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
        registry.refuse(
            name, new ConfigurationException("a child cannot run %s: %s".formatted(name, e), e));
      }
    });
  }

  /** As above, for a process that has these objects. */
  public static void follow(
      TaskRegistry registry, List<Object> objects, Supplier<@Nullable Warren> warren) {
    follow(
        registry,
        type -> objects.stream().filter(one -> one.getClass() == type).findFirst().orElse(null),
        warren);
  }

  private static Object create(Class<?> type, Supplier<@Nullable Warren> warren) {
    Object object =
        PlainChild.create(type.getName(), PlainChild.takesWarren(type) ? warren.get() : null);
    PlainChild.initialize(object);
    return object;
  }
}
