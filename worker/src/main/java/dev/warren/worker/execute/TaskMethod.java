package dev.warren.worker.execute;

import dev.warren.ReferencedMethod.Receiver;
import dev.warren.Shared;
import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.SharedValues;
import dev.warren.wire.codec.DroppedFields;
import dev.warren.wire.codec.PackedValues;
import dev.warren.wire.codec.PlainValues;
import dev.warren.wire.codec.SharedJson;
import dev.warren.wire.codec.ValueCheck;
import dev.warren.wire.codec.ValueReader;
import dev.warren.worker.Batch;
import dev.warren.worker.BatchContext;
import dev.warren.worker.Kwargs;
import dev.warren.worker.TaskContext;
import dev.warren.worker.batch.BatchArguments;
import dev.warren.worker.outcome.ResultNotEncodable;
import dev.warren.worker.outcome.TaskArgumentException;
import dev.warren.worker.reflect.BeanMethod;
import dev.warren.worker.reflect.JsonFaults;
import dev.warren.worker.reflect.KotlinFunction;
import dev.warren.worker.reflect.KotlinResult;
import dev.warren.worker.reflect.SecretParameters;
import dev.warren.worker.reflect.TaskParameter;
import dev.warren.worker.reflect.TaskParameter.Kind;
import dev.warren.worker.reflect.TypeSchema;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.type.TypeBindings;
import tools.jackson.databind.util.ClassUtil;

/**
 * A user's method as a task. Binds arguments to the parameters as Python does for a function, and
 * calls the method. A parameter of type {@link TaskContext} takes no argument. Thread-safe.
 */
final class TaskMethod implements TaskHandler {

  private static final String NO_PROMISE = "it must return its value, not a future of it";
  private static final Set<String> REACTIVE =
      Set.of(
          "org.reactivestreams.Publisher",
          "kotlinx.coroutines.Job",
          "kotlinx.coroutines.flow.Flow");

  private static final Set<Class<?>> NUMBERS = Set.of(int.class, long.class, double.class);

  private final Object bean;
  private final Class<?> beanClass;
  private final Method method;
  private final Method invocable;
  private final @Nullable KotlinFunction kotlin;
  private final JsonMapper mapper;
  private final PlainValues plain;
  private final ValueCheck check;
  private final @Nullable JavaType resultType; // of one call; null if its callers choose it
  private final SharedValues shared;
  private final List<Slot> slots;
  private final int contextIndex; // -1 for none
  private final int kwargsIndex; // -1 for none
  private final int batchIndex; // -1 for none
  private final boolean isBatch;
  private final @Nullable Slot otherKeywords;
  private final int[] places; // of each slot, among the parameters
  private final boolean varargs;
  private final int receiverIndex; // behind the parameters; -1 unless an argument is the receiver
  private final boolean isStored;
  private final boolean isNumeric;
  private final SecretPlaces secrets;
  private volatile boolean isTyped; // written by its registration, before the first call

  /**
   * One parameter.
   *
   * @param omitted the value if the caller omits the argument, which must be optional then
   * @param reader converts an argument to the parameter's type
   */
  private record Slot(
      String name,
      JavaType type,
      boolean optional,
      @Nullable Object omitted,
      ObjectReader reader) {}

  TaskMethod(BeanMethod of, JsonMapper mapper, SharedValues shared) {
    this.shared = shared;
    this.bean = of.receiver();
    this.beanClass = of.beanClass();
    this.method = of.written();
    this.invocable = of.invocable();
    this.mapper = mapper;
    this.plain = new PlainValues(mapper);
    this.varargs = method.isVarArgs();
    this.isStored = of.isStored();
    TypeBindings variables = variables(of);
    if (!isStored && isPromise(resolve(method.getGenericReturnType(), variables).getRawClass())) {
      throw BeanMethod.refused(method, NO_PROMISE);
    }
    if (!isStored && of.referenced() == null && !Modifier.isPublic(method.getModifiers())) {
      throw BeanMethod.refused(method, "it must be public");
    }
    this.kotlin = KotlinFunction.of(invocable);
    if (kotlin != null && kotlin.hasValueClass() && !KotlinFunction.isKnownTo(mapper)) {
      throw BeanMethod.refused(method, "a value class needs jackson-module-kotlin; add it");
    }
    invocable.setAccessible(true); // a public method of a package-private bean
    this.contextIndex = contextIndex(method);
    this.isBatch = method.isAnnotationPresent(Batch.class);
    this.check = new ValueCheck(mapper);
    this.resultType = resultType(resolve(method.getGenericReturnType(), variables));
    this.batchIndex = List.of(method.getParameterTypes()).indexOf(BatchContext.class);
    Parameter[] parameters = method.getParameters();
    this.kwargsIndex = kwargsIndex(parameters);
    this.otherKeywords =
        kwargsIndex < 0 ? null : slot(parameters[kwargsIndex], kwargsIndex, variables);
    this.receiverIndex = of.referenced() == Receiver.ARGUMENT ? parameters.length : -1;
    this.places =
        IntStream.concat(
                IntStream.of(receiverIndex).filter(i -> i >= 0),
                IntStream.range(0, parameters.length))
            .filter(i -> i != contextIndex && i != kwargsIndex && i != batchIndex)
            .toArray();
    this.slots =
        Arrays.stream(places)
            .mapToObj(i ->
                i == receiverIndex
                    ? receiverSlot(of.beanClass())
                    : slot(parameters[i], i, variables))
            .toList();
    this.secrets = findSecrets(of.beanClass());
    this.isNumeric =
        parameters.length == 1
            && receiverIndex < 0
            && kotlin == null
            && NUMBERS.contains(parameters[0].getType())
            && NUMBERS.contains(method.getReturnType());
    requireShapeOfBatch();
    if (kotlin != null && !KotlinFunction.isKnownTo(mapper)) {
      warnOfMissingKotlinModule();
    }
  }

  private @Nullable JavaType resultType(JavaType returned) {
    JavaType type =
        isBatch || isPromise(returned.getRawClass())
            ? returned.containedTypeOrUnknown(0)
            : returned;
    return type.isJavaLangObject() ? null : type;
  }

  /** Records that an interface declares this task. */
  void makeTyped() {
    isTyped = true;
  }

  ResultForm resultForm() {
    return new ResultForm(resultType, isTyped, check);
  }

  /** Returns the result of one call, unless it would change on its way to a caller in Java. */
  @Nullable Object checked(@Nullable Object result, RunningTask context) {
    String loss =
        result != null && context.hasCaller() && ThreadExecutor.isReadInJava(context.message())
            ? check.lossOfResult(result, resultType, isTyped)
            : null;
    if (loss != null) {
      throw new ResultNotEncodable("the task has run, but JSON would change its result: " + loss);
    }
    return result;
  }

  /** Only warns, because the worker's other tasks may work without the module. */
  private void warnOfMissingKotlinModule() {
    for (Slot slot : slots) {
      String fault = JsonFaults.of(slot.type(), mapper);
      if (fault != null && fault.endsWith(JsonFaults.KOTLIN_MODULE)) {
        LoggerFactory.getLogger(TaskMethod.class)
            .warn("{} cannot read its arguments: {}", this, fault);
      }
    }
  }

  private void requireShapeOfBatch() {
    String fault;
    if (!isBatch) {
      fault = batchIndex < 0 ? null : "a BatchContext needs @Batch";
    } else if (varargs || kwargsIndex >= 0 || isStored) {
      fault = "@Batch excludes varargs, @Kwargs and @Stored";
    } else if (keyParameters().size() == slots.size()) {
      fault = "with @Batch it needs a List parameter, which gets one argument of each call";
    } else {
      boolean fits = isVoid() || method.getReturnType() == List.class;
      fault = fits ? null : "with @Batch it must return a List with each call's result, or nothing";
    }
    if (fault != null) {
      throw BeanMethod.refused(method, fault);
    }
  }

  /** Returns whether this is a method of that class. */
  boolean isOf(Class<?> type) {
    return beanClass == type;
  }

  Object receiver() {
    return bean;
  }

  boolean isStored() {
    return isStored;
  }

  boolean isVoid() {
    return method.getReturnType() == void.class;
  }

  /** Whether a parameter has one argument of each call of a batch. */
  private boolean isOfEach(int index) {
    return isBatch && method.getParameterTypes()[index] == List.class;
  }

  /** The names of the parameters that the calls of a batch share, by their places in a call. */
  Map<Integer, String> keyParameters() {
    Map<Integer, String> names = new TreeMap<>();
    for (int i = 0; i < slots.size(); i++) {
      if (!isOfEach(places[i])) {
        names.put(i, slots.get(i).name());
      }
    }
    return names;
  }

  /** The types of one call's arguments. */
  List<JavaType> argumentTypes() {
    return slots.stream().map(Slot::type).toList();
  }

  private SecretPlaces findSecrets(Class<?> beanClass) {
    SecretParameters found = new SecretParameters(mapper, beanClass, method);
    for (int i = 0; i < slots.size() && receiverIndex < 0; i++) {
      if (varargs && i == slots.size() - 1) {
        found.addRest(places[i], slots.get(i).type());
      } else {
        found.add(places[i], slots.get(i).name(), slots.get(i).type());
      }
    }
    if (otherKeywords != null) {
      found.addKeywords(kwargsIndex, otherKeywords.type());
    }
    return found.places();
  }

  SecretPlaces secrets() {
    return secrets;
  }

  /** Whether a value of this type stands for work that is not done yet. */
  private static boolean isPromise(Class<?> type) {
    return Future.class.isAssignableFrom(type)
        || CompletionStage.class.isAssignableFrom(type)
        || Flow.Publisher.class.isAssignableFrom(type)
        || isReactive(type);
  }

  private static boolean isReactive(Class<?> type) {
    return REACTIVE.contains(type.getName())
        || Arrays.stream(type.getInterfaces()).anyMatch(TaskMethod::isReactive)
        || (type.getSuperclass() != null && isReactive(type.getSuperclass()));
  }

  /** What the type variables of the method's class stand for in this bean. */
  private TypeBindings variables(BeanMethod of) {
    JavaType type = mapper.constructType(of.beanClass());
    if (of.beanClass().getTypeParameters().length > 0) {
      JavaType declared = mapper.constructType(of.declared());
      if (declared.hasRawClass(of.beanClass())) {
        type = declared;
      } else if (declared.isTypeOrSuperTypeOf(of.beanClass())) {
        type = mapper.getTypeFactory().constructSpecializedType(declared, of.beanClass(), true);
      }
    }
    JavaType owner = type.findSuperType(method.getDeclaringClass());
    return owner == null ? TypeBindings.emptyBindings() : owner.getBindings();
  }

  private JavaType resolve(Type type, TypeBindings variables) {
    return mapper.getTypeFactory().resolveMemberType(type, variables);
  }

  private int kwargsIndex(Parameter[] parameters) {
    int[] marked =
        IntStream.range(0, parameters.length)
            .filter(i -> parameters[i].isAnnotationPresent(Kwargs.class))
            .toArray();
    if (marked.length > 1
        || (marked.length == 1 && !Map.class.isAssignableFrom(parameters[marked[0]].getType()))) {
      throw BeanMethod.refused(method, "@Kwargs marks one parameter, which is a Map");
    }
    return marked.length == 0 ? -1 : marked[0];
  }

  private int contextIndex(Method of) {
    List<Class<?>> types = List.of(of.getParameterTypes());
    int index = types.indexOf(TaskContext.class);
    if (index != types.lastIndexOf(TaskContext.class)) {
      throw BeanMethod.refused(method, "it has two parameters of type TaskContext; remove one");
    }
    return index;
  }

  private Slot slot(Parameter parameter, int index, TypeBindings variables) {
    Class<?> boxed = kotlin == null ? null : kotlin.valueClass(index);
    JavaType written = resolve(boxed == null ? parameter.getParameterizedType() : boxed, variables);
    JavaType declared = isOfEach(index) ? written.getContentType() : written;
    JavaType type = parameter.isVarArgs() ? declared.getContentType() : declared;

    boolean optional =
        declared.hasRawClass(Optional.class)
            || isNullable(parameter)
            || (kotlin != null && kotlin.isOptional(index));

    Object omitted =
        declared.hasRawClass(Optional.class)
            ? Optional.empty()
            : kotlin == null ? null : kotlin.omitted(index);
    String name = kotlin == null || parameter.isNamePresent() ? null : kotlin.name(index);
    return new Slot(
        name == null ? parameter.getName() : name,
        type,
        optional,
        omitted,
        mapper.readerFor(type).withAttribute(SharedJson.Source.class, shared));
  }

  private Slot receiverSlot(Class<?> owner) {
    JavaType type = mapper.constructType(owner);
    return new Slot(
        "this",
        type,
        false,
        null,
        mapper.readerFor(type).withAttribute(SharedJson.Source.class, shared));
  }

  /** Accepts the annotation of any library. */
  private static boolean isNullable(Parameter parameter) {
    return Stream.of(parameter.getAnnotations(), parameter.getAnnotatedType().getAnnotations())
        .flatMap(Arrays::stream)
        .anyMatch(annotation -> annotation.annotationType().getSimpleName().equals("Nullable"));
  }

  @Override
  public @Nullable Object call(
      List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) throws Throwable {
    return checked(call(bind(args, kwargs, context), context), context);
  }

  /**
   * Calls a method from a number to a number, which needs no check and no hint. The general way
   * costs many times more than such a method does.
   *
   * @return null if the method or the argument is of another kind; nothing is called then
   */
  @Nullable Object callWithNumber(JsonNode argument) throws Throwable {
    Object number = isNumeric ? plain.read(argument, slots.getFirst().type()) : null;
    return number == null ? null : invoke(new Object[] {number});
  }

  /**
   * Returns items for {@link #callWithBits}; null unless {@link #callWithNumber} takes them all.
   */
  long @Nullable [] numbers(PackedValues items) {
    return isNumeric
        ? items.numbers(ClassUtil.wrapperType(slots.getFirst().type().getRawClass()))
        : null;
  }

  /** As {@link #callWithNumber}, for one of the {@link #numbers}. */
  @Nullable Object callWithBits(long bits) throws Throwable {
    Class<?> type = slots.get(0).type().getRawClass();
    Object number =
        type == long.class
            ? (Object) bits
            : type == int.class ? (Object) (int) bits : (Object) Double.longBitsToDouble(bits);
    return invoke(new Object[] {number});
  }

  /**
   * Binds the arguments of one call.
   *
   * @throws UnknownTaskException if a stored call from Java has a value for which this build has no
   *     place. The build that made the call has one
   * @throws TaskArgumentException if a direct call from Java has such a value. Its caller waits
   */
  @Nullable Object[] bind(List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) {
    if (!context.hasCaller()) {
      return bind(args, kwargs);
    }
    if (ThreadExecutor.isStoredByJava(context.message())) {
      return bindInFull(args, kwargs);
    }
    return (kwargs.isEmpty() && EncodedTask.areScalars(args))
            || !ThreadExecutor.isDirectFromJava(context.message())
        ? bind(args, kwargs)
        : DroppedFields.refusing(
            why -> new TaskArgumentException("cannot read the call in full: " + why),
            () -> bind(args, kwargs));
  }

  @Nullable Object[] bindInFull(List<JsonNode> args, Map<String, JsonNode> kwargs) {
    int known = varargs ? args.size() : Math.min(args.size(), slots.size());
    if (!args.subList(known, args.size()).stream().allMatch(JsonNode::isNull)) {
      throw unreadable(
          "it takes %d arguments (%s) but %d were given"
              .formatted(known, signature(), args.size()));
    }
    Map<String, JsonNode> named = new LinkedHashMap<>(kwargs);
    kwargs.forEach((name, value) -> {
      if (otherKeywords == null && slots.stream().noneMatch(slot -> slot.name().equals(name))) {
        if (!value.isNull()) {
          throw unreadable(
              "it has no argument '%s'; it takes (%s)%s".formatted(name, signature(), namesHint()));
        }
        named.remove(name);
      }
    });
    return DroppedFields.refusing(this::unreadable, () -> bind(args.subList(0, known), named));
  }

  private UnknownTaskException unreadable(String why) {
    return new UnknownTaskException(
        "this build of %s cannot read the call in full: %s".formatted(this, why));
  }

  /** Calls the method of a batch with what {@link #bind} has returned for each of its calls. */
  @Nullable Object callForAll(
      List<@Nullable Object[]> calls, TaskContext context, BatchContext batch) throws Throwable {
    @Nullable Object[] values = calls.get(0).clone();
    for (int index : places) {
      if (isOfEach(index)) {
        values[index] = new BatchArguments(calls, index);
      }
    }
    if (batchIndex >= 0) {
      values[batchIndex] = batch;
    }
    return call(values, context);
  }

  private @Nullable Object call(@Nullable Object[] values, TaskContext context) throws Throwable {
    if (contextIndex >= 0) {
      values[contextIndex] = context;
    }

    Object value = KotlinResult.unwrap(kotlin == null ? invoke(values) : kotlin.call(bean, values));
    if (value instanceof Future || value instanceof CompletionStage) {
      if (isStored) {
        return awaited(
            value instanceof Future<?> future
                ? future
                : ((CompletionStage<?>) value).toCompletableFuture());
      }
      throw new IllegalStateException(this + " cannot be a task: " + NO_PROMISE);
    }
    return value;
  }

  private @Nullable Object awaited(Future<?> future) throws Throwable {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw Objects.requireNonNullElse(e.getCause(), e);
    }
  }

  private @Nullable Object invoke(@Nullable Object[] values) throws Throwable {
    try {
      return receiverIndex < 0
          ? invocable.invoke(bean, values)
          : invocable.invoke(values[receiverIndex], Arrays.copyOf(values, receiverIndex));
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  /**
   * Binds the arguments, and leaves a place for the context. Skips a missing node, which only a
   * rehearsal passes.
   */
  @Nullable Object[] bind(List<JsonNode> args, Map<String, JsonNode> kwargs) {
    int fixed = varargs ? slots.size() - 1 : slots.size();
    if (args.size() > fixed && !varargs) {
      throw new TaskArgumentException(
          "takes %d arguments (%s) but %d were given".formatted(fixed, signature(), args.size()));
    }
    @Nullable Object[] values = new Object[Math.max(method.getParameterCount(), receiverIndex + 1)];
    if (otherKeywords == null) {
      requireKnown(kwargs.keySet(), fixed);
    } else {
      ObjectNode others = mapper.createObjectNode().setAll(kwargs);
      slots.subList(0, fixed).forEach(slot -> others.remove(slot.name()));
      values[kwargsIndex] = convert(otherKeywords, others);
    }
    for (int i = 0; i < fixed; i++) {
      Slot slot = slots.get(i);
      JsonNode named = kwargs.isEmpty() ? null : kwargs.get(slot.name());
      if (i < args.size() && named != null) {
        throw new TaskArgumentException("argument '" + slot.name() + "' was given twice");
      }
      values[places[i]] = value(slot, i < args.size() ? args.get(i) : named);
    }
    if (varargs) {
      values[places[fixed]] =
          rest(slots.get(fixed), args.subList(Math.min(fixed, args.size()), args.size()));
    }
    return values;
  }

  private void requireKnown(Set<String> names, int fixed) {
    if (names.isEmpty()) {
      return;
    }
    Set<String> unknown = new TreeSet<>(names);
    slots.subList(0, fixed).forEach(slot -> unknown.remove(slot.name()));
    if (!unknown.isEmpty()) {
      throw new TaskArgumentException(
          "has no argument '%s'; it takes (%s)%s"
              .formatted(String.join("', '", unknown), signature(), namesHint()));
    }
  }

  private @Nullable Object value(Slot slot, @Nullable JsonNode given) {
    if (given != null) {
      return given.isMissingNode() ? null : convert(slot, given);
    }
    if (!slot.optional()) {
      throw new TaskArgumentException(
          "argument '%s' is missing; it takes (%s)".formatted(slot.name(), signature()));
    }
    return slot.omitted();
  }

  private Object rest(Slot slot, List<JsonNode> given) {
    Object array = Array.newInstance(slot.type().getRawClass(), given.size());
    for (int i = 0; i < given.size(); i++) {
      if (!given.get(i).isMissingNode()) {
        Array.set(array, i, convert(slot, given.get(i)));
      }
    }
    return array;
  }

  private @Nullable Object convert(Slot slot, JsonNode given) {
    try {
      if (SharedValues.isReference(given) && !slot.type().hasRawClass(Shared.class)) {
        return shared.value(given, slot.type());
      }
      Object value = plain.read(given, slot.type());
      return value == null ? ValueReader.read(slot.reader(), given) : value;
    } catch (EncodingException e) {
      throw new UndecodableException(e);
    } catch (ValueReader.MisfitException e) {
      String type = slot.type().getRawClass().getSimpleName();
      throw new TaskArgumentException(
          "argument '%s' cannot be %s %s: %s"
              .formatted(
                  slot.name(), type.matches("[AEIOi].*") ? "an" : "a", type, e.getMessage()));
    }
  }

  /** The parameters that take arguments, with that for other keywords last. */
  List<TaskParameter> parameters() {
    List<TaskParameter> all = new ArrayList<>();
    for (Slot slot : slots) {
      boolean isRest = varargs && all.size() == slots.size() - 1;
      all.add(describe(slot, isRest ? Kind.REST : slot.optional() ? Kind.OPTIONAL : Kind.REQUIRED));
    }
    if (otherKeywords != null) {
      all.add(describe(otherKeywords, Kind.KEYWORDS));
    }
    return all;
  }

  private TaskParameter describe(Slot slot, Kind kind) {
    return new TaskParameter(slot.name(), kind, TypeSchema.of(slot.type(), mapper));
  }

  private String namesHint() {
    if (kotlin == null
        && !Arrays.stream(method.getParameters()).allMatch(Parameter::isNamePresent)) {
      return "; its names are not in the class file: compile it with -parameters";
    }
    return slots.stream().anyMatch(slot -> slot.type().isMapLikeType())
        ? "; a Map collects other keywords if it is marked @Kwargs"
        : "";
  }

  private String signature() {
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < slots.size(); i++) {
      boolean rest = varargs && i == slots.size() - 1;
      Slot slot = slots.get(i);
      parts.add(slot.name() + (rest ? "..." : slot.optional() ? "?" : ""));
    }
    if (otherKeywords != null) {
      parts.add("**" + otherKeywords.name());
    }
    return String.join(", ", parts);
  }

  @Override
  public String toString() {
    return method.getDeclaringClass().getName() + "." + method.getName();
  }
}
