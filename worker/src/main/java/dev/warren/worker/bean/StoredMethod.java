package dev.warren.worker.bean;

import dev.warren.Calls;
import dev.warren.TaskRef;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.worker.Stored;
import dev.warren.worker.TaskContext;
import dev.warren.worker.declare.DeclaredTask;
import dev.warren.worker.reflect.JsonFaults;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringValueResolver;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * A method with {@link Stored}: the task that it declares, and what its declaration must not have.
 *
 * @param owner the class of its bean
 */
public record StoredMethod(Class<?> owner, Method method, Stored annotation) {

  private static final List<String> RETRYABLE =
      List.of(
          "org.springframework.resilience.annotation.Retryable",
          "org.springframework.retry.annotation.Retryable");

  public static List<StoredMethod> of(Class<?> owner) {
    return AnnotatedMethods.of(owner, Stored.class).entrySet().stream()
        .map(found -> new StoredMethod(owner, found.getKey(), found.getValue()))
        .toList();
  }

  public static boolean isMarked(Method method) {
    return AnnotatedElementUtils.hasAnnotation(method, Stored.class);
  }

  /**
   * Returns the task.
   *
   * @param known what the method's other annotations and interfaces declare, or null
   * @throws ConfigurationException if the method cannot be stored
   */
  public DeclaredTask task(@Nullable DeclaredTask known, StringValueResolver placeholders) {
    requireSignature();
    if (known != null && known.isOnce()) {
      requireNoRetryable();
    }
    List<String> names = names(known == null ? List.of() : known.names());
    String queue = known == null ? null : known.queue();
    String own = queue(placeholders);
    return new DeclaredTask(
        method,
        names,
        known == null ? null : known.annotation(),
        new Calls.Declared(
            known == null || known.api() == null ? method : known.api().method(),
            TaskRef.of(names.get(0), resultType()),
            names.subList(1, names.size()),
            own.isEmpty() ? queue : own),
        known == null ? null : known.durable());
  }

  private String queue(StringValueResolver placeholders) {
    String queue =
        Objects.requireNonNullElse(placeholders.resolveStringValue(annotation.queue()), "");
    if (queue.contains("${")) {
      throw refused("its queue is %s; set that property".formatted(queue));
    }
    return queue;
  }

  private List<String> names(List<String> known) {
    Set<String> names = new LinkedHashSet<>(known);
    names.remove("");
    if (names.isEmpty()) {
      names.add(annotation.value().isEmpty() ? defaultName() : annotation.value());
    } else if (!annotation.value().isEmpty() && !names.contains(annotation.value())) {
      throw refused(
          "it is named both '%s' and %s; remove one name".formatted(annotation.value(), names));
    }
    names.addAll(List.of(annotation.aliases()));
    return List.copyOf(names);
  }

  /** Listeners are often overloads of one name, so theirs has the event. */
  private String defaultName() {
    String name = owner.getSimpleName() + "." + method.getName();
    return isListener() && method.getParameterCount() == 1
        ? name + "." + method.getParameterTypes()[0].getSimpleName()
        : name;
  }

  private boolean isListener() {
    return AnnotatedElementUtils.hasAnnotation(method, EventListener.class);
  }

  /** Its annotation, if the method listens for commits; else null. */
  public @Nullable TransactionalEventListener transactionalListener() {
    return AnnotatedElementUtils.findMergedAnnotation(method, TransactionalEventListener.class);
  }

  public boolean returnsFuture() {
    Class<?> type = method.getReturnType();
    return type != Object.class && type.isAssignableFrom(CompletableFuture.class);
  }

  /** A type of the method, with the variables that the bean's class binds. */
  public Type resolved(Type type) {
    return GenericTypeResolver.resolveType(type, owner);
  }

  private TypeReference<Object> resultType() {
    return reference(
        returnsFuture()
            ? ResolvableType.forType(resolved(method.getGenericReturnType())).getGeneric().getType()
            : Void.class);
  }

  public static TypeReference<Object> reference(Type result) {
    return new TypeReference<>() {
      @Override
      public Type getType() {
        return result.equals(ResolvableType.NONE.getType()) ? Object.class : result;
      }
    };
  }

  /** Checks what needs no other bean. */
  public void requireSignature() {
    requireProxyable();
    requireReceivableResult();
    requireCommitPhase();
  }

  /** Checks that JSON can carry the types of the arguments and of the result. */
  public void requireJson(JsonMapper json) {
    for (Parameter parameter : method.getParameters()) {
      String fault =
          parameter.getType() == TaskContext.class
              ? null
              : JsonFaults.ofArgument(
                  json.constructType(resolved(parameter.getParameterizedType())), json);
      if (fault != null) {
        throw refused(
            "its argument '%s' cannot travel as JSON: %s".formatted(parameter.getName(), fault));
      }
    }
    String fault = JsonFaults.of(json.constructType(resultType()), json);
    if (fault != null) {
      throw refused("its result cannot travel as JSON: " + fault);
    }
  }

  private void requireProxyable() {
    int modifiers = method.getModifiers();
    int hiding = modifiers & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL);
    if (hiding != 0) {
      throw refused(
          "it is %1$s, so no proxy sees its calls; remove %1$s"
              .formatted(Modifier.toString(hiding)));
    }
    if (!Modifier.isPublic(modifiers)
        && !Modifier.isProtected(modifiers)
        && !ClassUtils.getPackageName(method.getDeclaringClass())
            .equals(ClassUtils.getPackageName(owner))) {
      throw refused("it comes from another package, so no proxy sees its calls; make it public");
    }
  }

  private void requireReceivableResult() {
    if (method.getReturnType() == void.class) {
      return;
    }
    if (isListener()) {
      throw refused(
          "nobody can get what a stored listener returns; return void, and publish further events"
              + " in the method");
    }
    if (!returnsFuture()) {
      throw refused(
          "its caller does not wait, so nobody can get its %s; return void or a CompletableFuture"
              .formatted(method.getReturnType().getSimpleName()));
    }
  }

  private void requireCommitPhase() {
    TransactionalEventListener listener = transactionalListener();
    if (listener != null && listener.phase() != TransactionPhase.AFTER_COMMIT) {
      throw refused(
          "its phase is %s, but a task runs only after a commit; use AFTER_COMMIT, or remove @Stored"
              .formatted(listener.phase()));
    }
  }

  private void requireNoRetryable() {
    if (Stream.of(
            MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY),
            MergedAnnotations.from(owner, SearchStrategy.TYPE_HIERARCHY))
        .anyMatch(found -> RETRYABLE.stream().anyMatch(found::isPresent))) {
      throw refused(
          "@Retryable would repeat it inside the one transaction of once, which keeps the writes of"
              + " failed tries; use @Task(maxRetries = …) instead");
    }
  }

  public ConfigurationException refused(String why) {
    return new ConfigurationException(this + " cannot be @Stored: " + why, null);
  }

  @Override
  public String toString() {
    return Stream.of(method.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(Collectors.joining(", ", owner.getName() + "." + method.getName() + "(", ")"));
  }
}
