package dev.warren.worker.process;

import dev.warren.ContextCarrier;
import dev.warren.PayloadCodec;
import dev.warren.ReferencedMethod;
import dev.warren.Warren;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenSettings;
import dev.warren.client.LocalWarren;
import dev.warren.process.JvmCommand;
import dev.warren.process.ProcessOrders;
import dev.warren.process.StaticFields;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import dev.warren.worker.CaptureLogs;
import dev.warren.worker.CeleryProperties;
import dev.warren.worker.PoolInitializer;
import dev.warren.worker.TaskInterceptor;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.declare.Initializer;
import dev.warren.worker.declare.PlainTasks;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.reflect.BeanMethod;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A child without Spring. Objects cannot travel to another JVM, so it creates its own from their
 * classes, each with the constructor that has no parameters, or only the {@link Warren} of its
 * parent.
 *
 * @param staticFields by the names of tasks, the {@link StaticFields#digest} of the parent
 */
public record PlainChild(
    List<Class<?>> tasks,
    List<Class<?>> carriers,
    List<Class<?>> interceptors,
    List<Class<?>> codecs,
    Map<String, String> staticFields) {

  private static final String CARRIERS = "plain.carriers";
  private static final String INTERCEPTORS = "plain.interceptors";
  private static final String CODECS = "plain.codecs";
  private static final String MAX_BYTES = "plain.max-message-bytes";
  private static final String INITIALIZER = "plain.initializer";
  private static final String INITIALIZER_ARGS = "plain.initializer-args";
  private static final String LOGS = "plain.capture-logs";
  private static final String STACK_AT = "plain.stack-at";
  private static final String RESULTS = "plain.results";
  private static final String RETRIES = "plain.default-retries";
  private static final String STATIC_FIELDS = "plain.static-fields.";
  private static final String EXCEPTION = "plain.exception.";

  /** A variable, as name=value, that leads to the broker. */
  private static final Pattern OF_THE_BROKER =
      Pattern.compile("(?i)^spring[._]rabbitmq[._]|amqps?://");

  /**
   * @throws ConfigurationException if a child could not create one of these classes
   */
  public PlainChild {
    for (Class<?> type :
        Stream.of(tasks, carriers, interceptors, codecs).flatMap(List::stream).toList()) {
      if (!canCreate(type)) {
        throw new ConfigurationException(
            "a child process creates its own %s, which needs a constructor without parameters, or in a pool or a local Warren one that takes only the Warren; make it a top-level or static class with one, or run the tasks in threads"
                .formatted(type.getName()),
            null);
      }
    }
  }

  /** Whether a child can create an object of a class. */
  public static boolean canCreate(Class<?> type) {
    return !type.isHidden()
        && !Modifier.isAbstract(type.getModifiers())
        && Arrays.stream(type.getDeclaredConstructors())
            .anyMatch(one -> one.getParameterCount() == 0 || takesWarren(one));
  }

  /** Returns whether a class has a constructor that takes only a {@link Warren}. */
  public static boolean takesWarren(Class<?> type) {
    return Arrays.stream(type.getDeclaredConstructors()).anyMatch(PlainChild::takesWarren);
  }

  private static boolean takesWarren(Constructor<?> constructor) {
    return List.of(constructor.getParameterTypes()).equals(List.of(Warren.class));
  }

  /** This process's variables, without those of the broker and of the JVM. */
  public static List<String> inheritedVariables() {
    return System.getenv().entrySet().stream()
        .filter(one -> !OF_THE_BROKER.matcher(one.getKey() + "=" + one.getValue()).find())
        .map(Map.Entry::getKey)
        .filter(name -> !JvmCommand.VARIABLES.contains(name))
        .toList();
  }

  /** Returns the orders for such a child. */
  public ProcessOrders orders(
      WorkerProperties worker, int maxMessageBytes, Map<String, String> systemProperties) {
    Map<String, String> all = new HashMap<>();
    all.put(CARRIERS, lines(carriers));
    all.put(INTERCEPTORS, lines(interceptors));
    all.put(CODECS, lines(codecs));
    all.put(MAX_BYTES, String.valueOf(maxMessageBytes));
    all.put(INITIALIZER, Objects.toString(worker.initializer(), ""));
    all.put(INITIALIZER_ARGS, Objects.toString(worker.initializerArgs(), ""));
    all.put(LOGS, worker.captureLogs().name());
    all.put(STACK_AT, String.valueOf(worker.stackAt()));
    all.put(RETRIES, String.valueOf(worker.defaultRetries()));
    all.put(RESULTS, worker.celery().results().name());
    staticFields.forEach((task, digest) -> all.put(STATIC_FIELDS + task, digest));
    worker.celery().exceptions().forEach((java, python) -> all.put(EXCEPTION + java, python));
    return new ProcessOrders(all, systemProperties, tasks.stream().map(Class::getName).toList());
  }

  private static String lines(List<Class<?>> classes) {
    return classes.stream().map(Class::getName).collect(Collectors.joining("\n"));
  }

  // --- in the child ------------------------------------------------------------------------------

  static boolean isOrdered(ProcessOrders orders) {
    return orders.properties().containsKey(MAX_BYTES);
  }

  static ChildTasks tasks(ProcessOrders orders) {
    WireFormat wire = new WireFormat(Integer.parseInt(text(orders, MAX_BYTES)));
    ParentLink parent = ParentLink.of(wire);
    Warren warren =
        parent == null ? null : LocalWarren.inChild(WarrenSettings.defaults(), wire, parent);
    Function<String, Object> creation = name -> create(name, warren);
    create(orders, CODECS, PayloadCodec.class, creation).forEach(wire.payloads()::add);
    TaskRegistry registry =
        new TaskRegistry(
                wire, exceptions(orders), CeleryProperties.Results.valueOf(text(orders, RESULTS)))
            .retryingByDefault(Integer.parseInt(text(orders, RETRIES)));
    List<Object> objects = orders.sources().stream().map(creation).toList();
    objects.stream()
        .filter(PlainChild::hasTasks)
        .forEach(object -> PlainTasks.register(object, registry));
    registry.intercept(
        create(orders, CARRIERS, ContextCarrier.class, creation),
        create(orders, INTERCEPTORS, TaskInterceptor.class, creation));
    NamedMethods.follow(registry, objects, () -> warren);
    String task = text(orders, INITIALIZER);
    Initializer initializer =
        new Initializer(
            registry,
            () -> objects.forEach(PlainChild::initialize),
            task.isEmpty() ? null : task,
            text(orders, INITIALIZER_ARGS));
    return new ChildTasks(
        registry,
        CaptureLogs.valueOf(text(orders, LOGS)),
        Double.parseDouble(text(orders, STACK_AT)),
        () -> {
          initializer.run();
          objects.forEach(object -> compareStaticFields(object.getClass(), orders, registry));
        },
        WarrenTelemetry.NONE);
  }

  private static void compareStaticFields(
      Class<?> type, ProcessOrders orders, TaskRegistry registry) {
    ReferencedMethod.tasksOf(type)
        .forEach((name, target) -> {
          try {
            StaticFields.requireValues(target, text(orders, STATIC_FIELDS + name));
          } catch (ConfigurationException e) {
            registry.refuse(name, e);
          }
        });
  }

  private static String text(ProcessOrders orders, String name) {
    return orders.properties().getOrDefault(name, "");
  }

  private static Map<String, String> exceptions(ProcessOrders orders) {
    return orders.properties().entrySet().stream()
        .filter(one -> one.getKey().startsWith(EXCEPTION))
        .collect(
            Collectors.toMap(
                one -> one.getKey().substring(EXCEPTION.length()), Map.Entry::getValue));
  }

  /** Runs the methods with {@code @PoolInitializer} of an object. */
  public static void initialize(Object object) {
    Set<String> done = new HashSet<>(); // a method that is overridden runs once
    for (Method method : PlainTasks.methods(object.getClass()).toList()) {
      if (method.isAnnotationPresent(PoolInitializer.class) && done.add(method.getName())) {
        Initializer.call(method, () -> BeanMethod.of(object, method));
      }
    }
  }

  private static <T> List<T> create(
      ProcessOrders orders, String list, Class<T> type, Function<String, Object> creation) {
    return text(orders, list).lines().map(creation).map(type::cast).toList();
  }

  /** Returns whether an object of a pool's class has tasks, and not only initializers. */
  public static boolean hasTasks(Object object) {
    return !PlainTasks.of(object.getClass()).isEmpty();
  }

  /** Creates an object of a class, with the Warren if a constructor takes it. */
  public static Object create(String name, @Nullable Warren warren) {
    try {
      Class<?> type = ChildMain.load(name);
      StaticFields.noteInitialValues(type);
      boolean getsWarren = warren != null && takesWarren(type);
      Constructor<?> constructor =
          getsWarren ? type.getDeclaredConstructor(Warren.class) : type.getDeclaredConstructor();
      constructor.setAccessible(true);
      return getsWarren ? constructor.newInstance(warren) : constructor.newInstance();
    } catch (ReflectiveOperationException e) {
      Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
      throw new ConfigurationException(name + " cannot be created: " + cause, cause);
    }
  }
}
