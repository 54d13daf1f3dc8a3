package dev.warren.worker.process;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.worker.declare.DeclaredTask;
import dev.warren.worker.declare.PlainTasks;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides whether the processes of a pool start Spring, in memory and on RabbitMQ. */
public final class SpringNeed {

  /** The annotations that have no effect without Spring. */
  private static final Pattern SPRINGS =
      Pattern.compile(
          "org\\.springframework\\..*|jakarta\\.(inject|transaction)\\..*|jakarta\\.annotation\\.(PostConstruct|PreDestroy|Resource)|dev\\.warren\\.worker\\.Stored");

  private SpringNeed() {}

  /**
   * Returns whether a process with these task classes starts Spring.
   *
   * @param needsSettings whether the process needs the application's settings, if it has any
   * @throws ConfigurationException if a class needs Spring, and the class path lacks it
   */
  public static boolean of(List<Class<?>> classes, boolean needsSettings) {
    List<String> needy =
        classes.stream().filter(SpringNeed::needsSpring).map(Class::getName).toList();
    if (!needy.isEmpty() && !hasSpring()) {
      throw new ConfigurationException(
          "a child process cannot create %s without Spring. Make each a top-level or static class whose constructor takes nothing or only a Warren, without once, @Stored or annotations for injection; or add the dependency dev.warren:warren-worker-spring-boot-starter"
              .formatted(needy),
          null);
    }
    return (needsSettings || !needy.isEmpty()) && hasSpring();
  }

  private static boolean hasSpring() {
    return Stream.of(
            "/org/springframework/boot/SpringApplication.class",
            "/org/springframework/amqp/rabbit/connection/CachingConnectionFactory.class")
        .allMatch(name -> SpringNeed.class.getResource(name) != null);
  }

  private static boolean needsSpring(Class<?> type) {
    return !PlainChild.canCreate(type)
        || PlainTasks.of(type).stream().anyMatch(DeclaredTask::isOnce)
        || Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .flatMap(SpringNeed::withMembers)
            .anyMatch(SpringNeed::isAnnotated);
  }

  /** Returns whether something has an annotation that only Spring gives an effect. */
  static boolean isAnnotated(AnnotatedElement element) {
    return Arrays.stream(element.getAnnotations())
        .anyMatch(annotation -> SPRINGS.matcher(annotation.annotationType().getName()).matches());
  }

  private static Stream<AnnotatedElement> withMembers(Class<?> type) {
    List<AnnotatedElement> all = new ArrayList<>(List.of(type));
    all.addAll(List.of(type.getDeclaredConstructors()));
    all.addAll(List.of(type.getDeclaredFields()));
    all.addAll(List.of(type.getDeclaredMethods()));
    return all.stream();
  }
}
