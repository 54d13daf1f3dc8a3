package dev.warren;

import dev.warren.WarrenException.ConfigurationException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * Makes calls that the compiler checks, from an interface with {@link TaskApi}, or from the class
 * of a Spring bean with tasks. Immutable.
 *
 * <pre>{@code
 * static final Calls<Mails> MAILS = Calls.of(Mails.class);
 *
 * tasks.enqueue(MAILS.call(mails -> mails.confirm(7)).countdown(Duration.ofHours(1)));
 * }</pre>
 *
 * A lambda runs once, in its caller, on a proxy that only records the call.
 *
 * <p>In a chain or a chord, the lambda gets a stand-in for the earlier result, which must be the
 * first argument:
 *
 * <pre>{@code
 * Chain.of(MAILS.call(mails -> mails.confirm(7)))
 *     .then(ARCHIVE, (archive, receipt) -> archive.file(receipt, "2030"));
 * Chord.of(Group.of(pageCounts), BOOKS, (books, counts) -> books.sum(counts));
 * }</pre>
 *
 * <h2>On a bean's class</h2>
 *
 * <ul>
 *   <li>The class's methods with {@code @Task} or {@code @Durable} work too, but not those with
 *       {@code @Batch}. Neither the class nor a task may be final.
 *   <li>If a method returns a future, end the lambda with {@code join()}, which does not wait
 *       there: {@code prices -> prices.quote(7).join()}.
 *   <li>The call has the {@code queue}, {@code key} and {@code inOrder} of {@code @Stored}. A map,
 *       and a link that takes an earlier result, lack the last two. A {@code queue} with a
 *       placeholder is refused.
 * </ul>
 *
 * <h2>In Kotlin</h2>
 *
 * <ul>
 *   <li>A default value of the interface is filled in by the caller, and by the worker if a message
 *       lacks the argument.
 *   <li>A function that returns {@code Unit} works with {@code call} and with {@code run}. Its
 *       result is null.
 *   <li>The stand-in in a chain or a chord is a blank object. Pass it on, and do not read it.
 *   <li>A function with a value class in its signature needs a {@code @TaskName}, because Kotlin
 *       changes its name. If it returns one, use {@code run} or a {@code TaskRef}.
 * </ul>
 *
 * @param <T> the interface or the class
 */
public final class Calls<T> {

  /** Calls one method of the interface, and returns what that returns. */
  @FunctionalInterface
  public interface WithResult<T, R> {
    @Nullable R on(T tasks) throws Exception;
  }

  /** Calls one method of the interface. */
  @FunctionalInterface
  public interface WithoutResult<T> {
    void on(T tasks) throws Exception;
  }

  /**
   * Calls one method of the interface with {@code previous} as its first argument, and returns what
   * that returns. {@code previous} only stands for a result that does not exist yet: do not read
   * it.
   */
  @FunctionalInterface
  public interface After<T, P, R> {
    @Nullable R on(T tasks, P previous) throws Exception;
  }

  /**
   * A method that is a task.
   *
   * @param aliases its former names
   * @param queue null for the default queue
   */
  public record Declared(
      Method method, TaskRef<?> task, List<String> aliases, @Nullable String queue) {}

  /** The tasks of a bean's class. Only Warren's worker implements this. */
  public interface BeanClass {
    /** Returns its tasks. */
    List<Declared> declared();

    /**
     * Returns an instance that passes each call of a task to a handler, as that of its declared
     * method.
     */
    Object proxy(InvocationHandler handler);

    /** Adds the options that the annotations of a task derive from its arguments. */
    <R> TaskCall<R> withOptions(Declared task, TaskCall<R> call, @Nullable Object[] arguments);
  }

  private static final ClassValue<Calls<?>> KNOWN =
      new ClassValue<>() {
        @Override
        protected Calls<?> computeValue(Class<?> type) {
          return type.isInterface() ? new Calls<>(type) : new Calls<>(type, beanClass(type));
        }
      };

  private final Class<T> api;
  private final @Nullable BeanClass bean; // null for an interface
  private final Map<Method, Declared> methods = new LinkedHashMap<>();
  private final Map<Method, List<Parameter>> parameters = new HashMap<>(); // that take arguments
  private final Map<Method, List<JavaType>> types = new HashMap<>(); // of those parameters
  private final Map<Method, BitSet> secrets = new HashMap<>(); // of the methods that have any
  private final Map<Method, Integer> keys = new HashMap<>(); // of the methods that have one

  private Calls(Class<T> api) {
    if (!api.isAnnotationPresent(TaskApi.class)) {
      throw new ConfigurationException(
          api.getName() + " must be an interface with the annotation @TaskApi", null);
    }
    this.api = api;
    this.bean = null;
    Map<String, Method> names = new HashMap<>();
    Method[] all = api.getMethods();
    Arrays.sort(all, Comparator.comparing(Method::toString));
    for (Method method : all) {
      if (Modifier.isAbstract(method.getModifiers())) {
        Declared declared = declared(method);
        Stream.concat(Stream.of(declared.task.name()), declared.aliases.stream())
            .forEach(name -> requireUnique(name, method, names.put(name, method)));
        methods.put(method, declared);
        addParameters(method);
      }
    }
  }

  private Calls(Class<T> owner, Declared only) {
    this.api = owner;
    this.bean = null;
    addParameters(only.method);
  }

  private Calls(Class<T> type, BeanClass bean) {
    this.api = type;
    this.bean = bean;
    for (Declared its : bean.declared()) {
      methods.put(its.method, new Declared(its.method, its.task.typed(), its.aliases, its.queue));
      addParameters(its.method);
    }
  }

  private static BeanClass beanClass(Class<?> type) {
    try {
      return Class.forName("dev.warren.worker.autoconfigure.BeanCalls")
          .asSubclass(BeanClass.class)
          .getConstructor(Class.class)
          .newInstance(type);
    } catch (ReflectiveOperationException | NoClassDefFoundError e) {
      throw e.getCause() instanceof RuntimeException refusal
          ? refusal
          : new ConfigurationException(
              "calls of the class %s need dev.warren:warren-worker-spring-boot-starter; add it, or use an interface with @TaskApi"
                  .formatted(type.getName()),
              e);
    }
  }

  /**
   * Returns what turns the arguments of a method into a call of its task, as for a method of an
   * interface. Warren uses this for the methods of beans that have {@code @Stored}.
   *
   * @throws ConfigurationException if a {@link TaskKey} is wrong
   */
  public static Function<@Nullable Object[], TaskCall<?>> ofMethod(
      Class<?> bean, Declared declared) {
    Calls<?> calls = new Calls<>(bean, declared);
    TaskRef<?> task = declared.task.typed();
    return given -> calls.call(task, declared, given, 0);
  }

  /** Returns the types of the arguments that a method of a class takes. */
  static List<JavaType> argumentTypes(Class<?> owner, Declared declared) {
    return Objects.requireNonNull(new Calls<>(owner, declared).types.get(declared.method));
  }

  private void addParameters(Method method) {
    List<Parameter> taken =
        Arrays.stream(method.getParameters()).filter(one -> !isContext(one.getType())).toList();
    parameters.put(method, taken);
    types.put(method, taken.stream().map(one -> argumentType(method, one)).toList());
    for (int i = 0; i < taken.size(); i++) {
      Parameter parameter = taken.get(i);
      if (parameter.isAnnotationPresent(Secret.class)) {
        secrets.computeIfAbsent(method, first -> new BitSet()).set(i);
      }
      if (parameter.isAnnotationPresent(TaskKey.class)
          && (keys.put(method, i) != null
              || parameter.isVarArgs()
              || parameter.isAnnotationPresent(Secret.class))) {
        throw new ConfigurationException(
            method + ": @TaskKey marks one parameter, which is neither @Secret nor variable", null);
      }
    }
  }

  private JavaType argumentType(Method method, Parameter parameter) {
    JavaType type = typeIn(method, parameter.getParameterizedType());
    return parameter.isVarArgs() ? type.getContentType() : type;
  }

  /** The worker fills such a parameter. Its class is the worker's, which a caller may not have. */
  private static boolean isContext(Class<?> type) {
    return type.getName().equals("dev.warren.worker.TaskContext");
  }

  private List<Parameter> parameters(Method method) {
    return Objects.requireNonNull(parameters.get(method));
  }

  /**
   * Returns the calls of an interface, or of a bean's class. If a method of the class returns a
   * future, its lambda ends with {@code join()}, which does not wait: {@code prices ->
   * prices.quote(7).join()}.
   *
   * @throws ConfigurationException if an interface has no {@link TaskApi}, or two methods with one
   *     name; or if a class has no task, or is abstract or final
   */
  @SuppressWarnings("unchecked") // made for this class
  public static <T> Calls<T> of(Class<T> api) {
    return (Calls<T>) KNOWN.get(api);
  }

  private Declared declared(Method method) {
    Class<?> owner =
        method.getDeclaringClass().isAnnotationPresent(TaskApi.class)
            ? method.getDeclaringClass()
            : api;
    TaskName name = method.getAnnotation(TaskName.class);
    TypeFactory types = TypeFactory.createDefaultInstance();
    JavaType result = typeIn(method, method.getGenericReturnType());
    if (result.getRawClass().getName().equals("kotlin.Unit")) { // as the value of a type variable
      result = types.constructType(Void.class);
    }
    String queue = owner.getAnnotation(TaskApi.class).queue();
    return new Declared(
        method,
        TaskRef.of(
                name == null ? owner.getSimpleName() + "." + method.getName() : name.value(),
                result.isPrimitive()
                    ? types.constructType(
                        MethodType.methodType(result.getRawClass()).wrap().returnType())
                    : result)
            .typed(),
        name == null ? List.of() : List.of(name.aliases()),
        queue.isEmpty() ? null : queue);
  }

  /** A type of a method, with the variables that this interface binds. */
  private JavaType typeIn(Method method, Type type) {
    TypeFactory types = TypeFactory.createDefaultInstance();
    return types.resolveMemberType(
        type, types.constructType(api).findSuperType(method.getDeclaringClass()).getBindings());
  }

  private static void requireUnique(String name, Method method, @Nullable Method other) {
    if (other != null) {
      throw new ConfigurationException(
          "two tasks are named '%s': %s and %s; give one a @TaskName"
              .formatted(name, other, method),
          null);
    }
  }

  /** Returns the methods that are tasks. */
  public List<Declared> declared() {
    return List.copyOf(methods.values());
  }

  /**
   * Returns the call that a lambda makes, as in {@code mails -> mails.confirm(7)}.
   *
   * @throws IllegalArgumentException if the lambda makes no call or several, or changes the result
   */
  public <R> TaskCall<R> call(WithResult<T, R> lambda) {
    return record(lambda, 0, null);
  }

  /** Like {@link #call}, for a method without a result, or whose result does not matter. */
  public TaskCall<Void> run(WithoutResult<T> lambda) {
    List<TaskCall<Void>> recorded = new ArrayList<>();
    invoke(
        tasks -> {
          lambda.on(tasks);
          return null;
        },
        (declared, args) -> {
          recorded.add(
              call(TaskRef.of(declared.task.name(), Void.class).typed(), declared, args, 0));
          return standIn(declared.task.resultType());
        });
    return only(recorded);
  }

  /**
   * Returns the task of a method with one parameter, for a map: {@code
   * pool.map(MAILS.task(Mails::confirm), orders)}. A map runs on the queue of its pool.
   *
   * @throws IllegalArgumentException if that is no reference to such a method
   */
  public <P, R> TaskRef<R> task(After<T, P, R> method) {
    RuntimeException misfit = null;
    for (Method candidate :
        methods.keySet()) { // a reference does not tell the type of its parameter
      try {
        TaskCall<R> call =
            parameters(candidate).size() == 1
                ? after(
                    typeIn(candidate, parameters(candidate).get(0).getParameterizedType()), method)
                : null;
        if (call != null && call.args().isEmpty()) {
          return call.task();
        }
      } catch (IllegalArgumentException | ClassCastException e) {
        misfit = e;
      }
    }
    throw new IllegalArgumentException(
        "this needs a reference to a method with one parameter, such as %s::send"
            .formatted(api.getSimpleName()),
        misfit);
  }

  /** Returns the call without its first argument, which the result of an earlier task replaces. */
  @SuppressWarnings({"unchecked", "NullAway"}) // the stand-in is null, or has the result's type
  <P, R> TaskCall<R> after(JavaType previous, After<T, P, R> lambda) {
    Object zero = standIn(previous);
    Object standIn = zero == null ? KotlinStandIn.of(previous.getRawClass(), lambda) : zero;
    return record(tasks -> lambda.on(tasks, (P) standIn), 1, standIn);
  }

  @SuppressWarnings("unchecked") // the lambda has returned what the method does
  private <R> TaskCall<R> record(WithResult<T, R> lambda, int leftOut, @Nullable Object previous) {
    List<TaskCall<R>> recorded = new ArrayList<>();
    Object result =
        invoke(
            lambda,
            (declared, given) -> {
              List<@Nullable Object> args = arguments(declared.method, given);
              if (leftOut > 0 && (args.isEmpty() || !isSame(args.get(0), previous))) {
                throw new IllegalArgumentException(
                    "the previous result must be the first argument of "
                        + declared.task
                        + ", unchanged");
              }
              recorded.add(call((TaskRef<R>) declared.task, declared, given, leftOut));
              return standIn(declared.task.resultType());
            });
    TaskCall<R> call = only(recorded);
    JavaType type = call.task().resultType();
    if (!type.hasRawClass(Void.class) && !isSame(result, standIn(type))) {
      throw new IllegalArgumentException(
          "the lambda must return the result of "
              + call.task()
              + " unchanged, because the task has not run yet"
              + (result instanceof Future ? "; end it with join(), which does not wait here" : ""));
    }
    return call;
  }

  /** A number may have been widened on its way. */
  @SuppressWarnings("ReferenceEquality") // a stand-in is known by its identity
  private static boolean isSame(@Nullable Object value, @Nullable Object standIn) {
    if (standIn == null || !MethodType.methodType(standIn.getClass()).hasWrappers()) {
      return value == standIn;
    }
    return (value instanceof Number number && standIn instanceof Number)
        ? number.doubleValue() == 0
        : standIn.equals(value);
  }

  private <R> TaskCall<R> only(List<TaskCall<R>> recorded) {
    if (recorded.size() != 1) {
      throw new IllegalArgumentException(
          "the lambda must call one method of %s, but has called %s"
              .formatted(
                  api.getSimpleName(),
                  recorded.isEmpty() ? "none" : recorded.stream().map(TaskCall::task).toList()));
    }
    return recorded.get(0);
  }

  private @Nullable Object invoke(WithResult<T, ?> lambda, Receiver receiver) {
    try {
      return lambda.on(proxy(receiver));
    } catch (NullPointerException e) {
      throw new IllegalArgumentException(
          "the lambda has met a null; it cannot use the result of a task, which has not run yet",
          e);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalArgumentException("the lambda has thrown " + e, e);
    }
  }

  private <R> TaskCall<R> call(
      TaskRef<R> task, Declared declared, @Nullable Object[] given, int leftOut) {
    List<@Nullable Object> args = arguments(declared.method, given);
    @Nullable Object[] values = args.subList(leftOut, args.size()).toArray();
    BitSet secret = secrets.get(declared.method);
    for (int i = 0; secret != null && i < values.length; i++) {
      if (secret.get(Math.min(leftOut + i, parameters(declared.method).size() - 1))) {
        values[i] = new Secret.Value(values[i]);
      }
    }
    List<JavaType> all = Objects.requireNonNull(types.get(declared.method));
    TaskCall<R> call =
        task.typed(all.size() > leftOut ? all.subList(leftOut, all.size()) : all).with(values);
    int key = keys.getOrDefault(declared.method, -1);
    if (key >= leftOut) {
      call = call.keyedBy(args.get(key), all.get(key));
    }
    if (bean != null && leftOut == 0) {
      call = bean.withOptions(declared, call, given);
    }
    return declared.queue == null ? call : call.onQueue(declared.queue);
  }

  /** What a recorded method returns: zero or false if it may be unboxed, else null. */
  private static @Nullable Object standIn(JavaType type) {
    Class<?> primitive = MethodType.methodType(type.getRawClass()).unwrap().returnType();
    return primitive.isPrimitive() && primitive != void.class
        ? Array.get(Array.newInstance(primitive, 1), 0)
        : null;
  }

  /**
   * Returns an implementation whose methods run on a pool, and block until their result is there.
   */
  T stub(WorkerPool pool) {
    return proxy((declared, args) -> {
      try {
        return pool.apply(call(declared.task, declared, args, 0));
      } catch (InterruptedException e) {
        if (Arrays.stream(declared.method.getExceptionTypes())
            .anyMatch(type -> type.isInstance(e))) {
          throw e;
        }
        Thread.currentThread().interrupt();
        throw new WarrenException(
            "interrupted while waiting for " + declared.task + ", which continues", e);
      }
    });
  }

  private interface Receiver {
    @Nullable Object receive(Declared declared, @Nullable Object[] args)
        throws InterruptedException;
  }

  @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
  private T proxy(Receiver receiver) {
    InvocationHandler handler =
        (proxy, method, given) -> {
          Declared declared = methods.get(method);
          if (declared != null) {
            return receiver.receive(declared, given == null ? new Object[0] : given);
          }
          if (method.isDefault()) { // the interface need not be public
            return MethodHandles.privateLookupIn(method.getDeclaringClass(), MethodHandles.lookup())
                .unreflectSpecial(method, method.getDeclaringClass())
                .asFixedArity()
                .bindTo(proxy)
                .invokeWithArguments(given);
          }
          return switch (method.getName()) {
            case "equals" -> proxy == given[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> "calls of " + api.getName();
          };
        };
    return api.cast(
        bean != null
            ? bean.proxy(handler)
            : Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, handler));
  }

  /** Each of the variable arguments is a positional one. */
  private static List<@Nullable Object> arguments(
      Method method, @Nullable Object @Nullable [] given) {
    List<@Nullable Object> args =
        given == null ? new ArrayList<>() : new ArrayList<>(Arrays.asList(given));
    if (method.isVarArgs()) {
      Object rest = args.remove(args.size() - 1);
      for (int i = 0; rest != null && i < Array.getLength(rest); i++) {
        args.add(Array.get(rest, i));
      }
    }
    Class<?>[] types = method.getParameterTypes();
    for (int i = types.length - 1; i >= 0; i--) {
      if (isContext(types[i])) {
        args.remove(i);
      }
    }
    return args;
  }
}
