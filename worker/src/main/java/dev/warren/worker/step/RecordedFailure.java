package dev.warren.worker.step;

import dev.warren.Secret;
import dev.warren.TaskId;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.wire.TaskError;
import dev.warren.wire.codec.Causes;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystemException;
import java.sql.SQLException;
import java.text.ParseException;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Describes the exception of a step, and makes it again for a later run. No constructor of its
 * class runs: only that of {@link Throwable}, or of a class of the JDK whose fields are closed to
 * reflection.
 */
final class RecordedFailure {
  private static final int MOST_CAUSES = 8;
  private static final int LONGEST_FIELD = 4000;

  /**
   * A class of the JDK, one of its constructors, and the arguments that give an equal exception.
   */
  private record Base<T extends Throwable>(
      Class<T> type, List<Class<?>> parameters, Function<T, List<@Nullable Object>> arguments) {
    List<@Nullable Object> of(Throwable thrown) {
      return arguments.apply(type.cast(thrown));
    }
  }

  /** The most special first. The last one fits all. */
  private static final List<Base<?>> BASES =
      List.of(
          new Base<>(
              SQLException.class,
              List.of(String.class, String.class, int.class),
              e -> Arrays.asList(e.getMessage(), e.getSQLState(), e.getErrorCode())),
          new Base<>(
              FileSystemException.class,
              List.of(String.class, String.class, String.class),
              e -> Arrays.asList(e.getFile(), e.getOtherFile(), e.getReason())),
          new Base<>(
              URISyntaxException.class,
              List.of(String.class, String.class, int.class),
              e -> Arrays.asList(e.getInput(), e.getReason(), e.getIndex())),
          new Base<>(
              ParseException.class,
              List.of(String.class, int.class),
              e -> Arrays.asList(e.getMessage(), e.getErrorOffset())),
          new Base<>(
              DateTimeParseException.class,
              List.of(String.class, CharSequence.class, int.class),
              e -> Arrays.asList(e.getMessage(), e.getParsedString(), e.getErrorIndex())),
          new Base<>(Throwable.class, List.of(String.class), e -> Arrays.asList(e.getMessage())));

  private RecordedFailure() {}

  /**
   * Returns an exception and its causes as JSON. Its texts keep their secrets, because a later run
   * must get the same ones. No view shows it.
   */
  static JsonNode describe(Throwable thrown, JsonMapper mapper) {
    ArrayNode all = mapper.createArrayNode();
    for (Throwable one : Causes.of(thrown).stream().limit(MOST_CAUSES).toList()) {
      ObjectNode its =
          all.addObject().put("class", one.getClass().getName()).put("message", one.getMessage());
      its.set("base", mapper.valueToTree(base(one.getClass()).of(one)));
      ObjectNode fields = its.putObject("fields");
      for (Field field : fields(one.getClass())) {
        describe(field, one, fields, mapper);
      }
    }
    return all;
  }

  private static void describe(
      Field field, Throwable thrown, ObjectNode fields, JsonMapper mapper) {
    try {
      Object value = field.get(thrown);
      if (value != null && isPlain(value)) {
        JsonNode json = mapper.valueToTree(value);
        if (json.toString().length() <= LONGEST_FIELD) {
          fields
              .putObject(name(field))
              .put(
                  "enum",
                  value instanceof Enum<?> constant ? constant.getDeclaringClass().getName() : null)
              .set("value", json);
        }
      }
    } catch (IllegalAccessException | RuntimeException e) {
      // It is not plain after all.
    }
  }

  private static boolean isPlain(Object value) {
    return value instanceof Record
        || value instanceof Enum
        || value instanceof Collection
        || value instanceof Map
        || value instanceof byte[]
        || value instanceof String
        || value instanceof Number
        || value instanceof Boolean
        || value instanceof Character
        || value instanceof UUID
        || value instanceof URI
        || value instanceof Optional
        || value instanceof TaskId
        || value.getClass().getPackageName().equals("java.time");
  }

  private static Base<?> base(Class<?> type) {
    return BASES.stream()
        .filter(base -> base.type.isAssignableFrom(type))
        .findFirst()
        .orElseThrow();
  }

  private static List<Field> fields(Class<?> type) {
    return Stream.<Class<?>>iterate(type, owner -> owner != base(type).type, Class::getSuperclass)
        .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
        .filter(field ->
            !Modifier.isStatic(field.getModifiers())
                && !field.isAnnotationPresent(Secret.class)
                && field.trySetAccessible())
        .toList();
  }

  private static String name(Field field) {
    return field.getDeclaringClass().getSimpleName() + "." + field.getName();
  }

  /**
   * Loads no class but those of exceptions and enums. An exception whose class is gone becomes a
   * {@link TaskFailedException}.
   *
   * @param described as {@link #describe} has it; null if the exception could not be described
   */
  static Exception of(UUID task, TaskError error, @Nullable JsonNode described, JsonMapper mapper) {
    Throwable made = null;
    for (int i = described == null ? -1 : described.size() - 1; described != null && i >= 0; i--) {
      made = made(task, described.path(i), made, mapper);
    }
    return made instanceof Exception exception ? exception : byConstructor(task, error, mapper);
  }

  private static Throwable made(
      UUID task, JsonNode one, @Nullable Throwable cause, JsonMapper mapper) {
    String name = one.path("class").asString("");
    String message = one.path("message").stringValue(null);
    try {
      Class<? extends Throwable> type = load(name).asSubclass(Throwable.class);
      Throwable made = made(type, one, cause, mapper);
      String said = made.getMessage();
      int at = said == null || message == null || said.equals(message) ? -1 : said.indexOf(message);
      if (at >= 0
          && said != null
          && message != null
          && one.path("base") instanceof ArrayNode base) {
        // Its getMessage adds to the text that it has got, so that text must lack the addition.
        int end = message.length() - (said.length() - at - message.length());
        made =
            made(
                type,
                ((ObjectNode) one)
                    .deepCopy()
                    .set("base", base.deepCopy().set(0, message.substring(at, end))),
                cause,
                mapper);
      }
      return made;
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      return byConstructor(task, new TaskError(name, Objects.toString(message, ""), null), mapper);
    }
  }

  private static Throwable made(
      Class<? extends Throwable> type, JsonNode one, @Nullable Throwable cause, JsonMapper mapper)
      throws ReflectiveOperationException {
    Base<?> base = base(type);
    Object[] arguments = new Object[base.parameters.size()];
    for (int i = 0; i < arguments.length; i++) {
      JsonNode given = one.path("base").path(i);
      arguments[i] =
          base.parameters.get(i) == int.class ? (Object) given.asInt(0) : given.stringValue(null);
    }
    // By reflection, because the compiler warns of each use of this class, which the JDK keeps for
    // libraries.
    Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
    Constructor<?> bare =
        (Constructor<?>)
            factory
                .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(
                    factory.getMethod("getReflectionFactory").invoke(null),
                    type,
                    base.type.getConstructor(base.parameters.toArray(Class<?>[]::new)));
    Throwable made = (Throwable) bare.newInstance(arguments);
    if (cause != null) {
      made.initCause(cause);
    }
    for (Field field : fields(type)) {
      restore(field, made, one.path("fields").path(name(field)), mapper);
    }
    return made;
  }

  private static void restore(Field field, Throwable made, JsonNode recorded, JsonMapper mapper) {
    try {
      if (recorded.has("value")) {
        String constant = recorded.path("enum").stringValue(null);
        field.set(
            made,
            mapper.treeToValue(
                recorded.get("value"),
                mapper.constructType(
                    constant == null
                        ? field.getGenericType()
                        : load(constant).asSubclass(Enum.class))));
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      // The field has changed since, or is not plain. It stays empty.
    }
  }

  private static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
  }

  private static Exception byConstructor(UUID task, TaskError error, JsonMapper mapper) {
    try {
      Class<? extends Exception> type = load(error.type()).asSubclass(Exception.class);
      for (Constructor<?> constructor : type.getDeclaredConstructors()) {
        if (List.of(constructor.getParameterTypes()).equals(List.of(String.class))
            && constructor.trySetAccessible()) {
          return (Exception) constructor.newInstance(error.message());
        }
      }
      ObjectNode bare = mapper.createObjectNode();
      bare.putArray("base").add(error.message());
      return (Exception) made(type, bare, null, mapper);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      return new TaskFailedException(task.toString(), error.type(), error.message(), null);
    }
  }
}
