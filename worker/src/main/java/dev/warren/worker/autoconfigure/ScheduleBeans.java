package dev.warren.worker.autoconfigure;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.schedule.Hash;
import dev.warren.schedule.ScheduleId;
import dev.warren.worker.Schedule;
import dev.warren.worker.bean.AnnotatedMethods;
import dev.warren.worker.bean.BeanClasses;
import dev.warren.worker.bean.StoredMethod;
import dev.warren.worker.declare.DeclaredTask;
import dev.warren.worker.execute.DeclaredSchedules;
import dev.warren.worker.execute.DeclaredSchedules.Declared;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.runtime.WorkerRuntime;
import java.io.File;
import java.lang.annotation.Annotation;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.info.BuildProperties;
import org.springframework.boot.system.ApplicationHome;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds and checks the {@link Schedule}s of an application's tasks, and the {@code @Scheduled} of
 * its stored methods. Creates no bean.
 */
final class ScheduleBeans {

  private final ListableBeanFactory beans;
  private final String application;
  private final ScheduleFields fields;
  private final ScheduledFields scheduled;
  private final @Nullable BuildProperties build;
  private final JsonMapper json;

  /**
   * @param build Spring Boot's build information, or null
   */
  ScheduleBeans(
      ListableBeanFactory beans,
      Environment environment,
      @Nullable BuildProperties build,
      JsonMapper json) {
    this.beans = beans;
    this.application =
        environment.getProperty(
            "spring.application.name",
            AutoConfigurationPackages.has(beans)
                ? AutoConfigurationPackages.get(beans).stream().findFirst().orElse("")
                : "");
    this.fields = new ScheduleFields(environment, json);
    this.scheduled = new ScheduledFields(new BeanClasses(beans).placeholders());
    this.build = build;
    this.json = json;
  }

  /** Finds and checks the schedules, and lets a worker announce them. */
  void declare(WorkerRuntime runtime) {
    DeclaredSchedules found = find();
    requireFit(found, runtime.registry());
    runtime.registry().declare(found);
    if (!found.equals(DeclaredSchedules.NONE)) {
      runtime.heartbeat().add("schedules", () -> found.summary(runtime.intake()));
    }
  }

  /**
   * All schedules.
   *
   * @throws ConfigurationException that names the method, if one is wrong
   */
  DeclaredSchedules find() {
    requireTasks();
    Map<String, Declared> found = new TreeMap<>();
    Class<?>[] type = new Class<?>[1];
    TaskBeans.forEach(
        beans,
        (bean, task) -> {
          Method method = task.method();
          if (type[0] == null) {
            type[0] = method.getDeclaringClass();
          }
          for (Schedule schedule :
              AnnotatedElementUtils.findMergedRepeatableAnnotations(method, Schedule.class)) {
            String id = schedule.id().isEmpty() ? ScheduleId.ofTask(task.name()) : schedule.id();
            if (found.put(id, declared(id, task, schedule, method)) != null) {
              throw wrong(method, "two schedules have the id '" + id + "'; set another id", null);
            }
            type[0] = method.getDeclaringClass();
          }
          if (StoredMethod.isMarked(method) && addScheduled(task, found)) {
            type[0] = method.getDeclaringClass();
          }
        });
    return type[0] == null
        ? DeclaredSchedules.NONE
        : new DeclaredSchedules(
            application, buildTime(type[0]), found.isEmpty() ? "" : hash(found), found);
  }

  /**
   * Returns when the application was built: the time in the build information, else that of the
   * application's jar. Classes that are in no jar are under development: they are as new as this
   * process. Of the schedules that several builds declare, the newest counts.
   */
  private Instant buildTime(Class<?> type) {
    if (build != null && build.getTime() != null) {
      return build.getTime();
    }
    File jar = new ApplicationHome(type).getSource();
    return Instant.ofEpochMilli(
        jar != null && jar.isFile()
            ? jar.lastModified()
            : ManagementFactory.getRuntimeMXBean().getStartTime());
  }

  /** Adds the schedules of Spring's own annotation, and returns whether there are any. */
  private boolean addScheduled(DeclaredTask task, Map<String, Declared> found) {
    try {
      Map<String, Declared> its = scheduled.of(task);
      its.forEach((id, declared) -> {
        if (!ScheduleId.isValid(id) || found.put(id, declared) != null) {
          throw new IllegalArgumentException(
              "its schedule cannot have the id '%s', which is taken or invalid; give @Stored another name"
                  .formatted(id));
        }
      });
      return !its.isEmpty();
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          "@Scheduled on %s.%s: %s"
              .formatted(
                  task.method().getDeclaringClass().getSimpleName(),
                  task.method().getName(),
                  e.getMessage()),
          e);
    }
  }

  private void requireTasks() {
    Set<Method> tasks = new HashSet<>();
    TaskBeans.forEach(beans, (bean, task) -> tasks.add(task.method()));
    for (Class<? extends Annotation> annotation : List.of(Schedule.class, Schedule.List.class)) {
      AnnotatedMethods.forEach(
          beans,
          annotation,
          (bean, method) -> {
            if (!tasks.contains(method)) {
              throw wrong(method, "only a task can have a schedule; add @Task(\"name\")", null);
            }
          });
    }
  }

  /**
   * Checks that each task takes the arguments of its schedules.
   *
   * @throws ConfigurationException that names the schedule
   */
  void requireFit(DeclaredSchedules schedules, TaskRegistry registry) {
    schedules
        .schedules()
        .forEach((id, declared) -> {
          if (declared.off()) {
            return;
          }
          String text = json.writeValueAsString(declared.definition());
          JsonNode call =
              json.readTree(
                  text.replaceAll("(?<!\\$)\\$\\{(tick|previousTick)}", Instant.EPOCH.toString())
                      .replace("${scheduleId}", id));
          String task = call.path("task").asString();
          String misfit = registry.misfit(task, call.path("args"), call.path("kwargs"));
          if (misfit != null) {
            throw new ConfigurationException(
                "@Schedule %s: its args and kwargs do not fit task %s: %s"
                    .formatted(id, task, misfit),
                null);
          }
        });
  }

  private Declared declared(String id, DeclaredTask task, Schedule schedule, Method method) {
    try {
      if (!ScheduleId.isValid(id)) {
        throw new IllegalArgumentException(
            "id " + ScheduleId.RULE + ": " + id + (schedule.id().isEmpty() ? "; set an id" : ""));
      }
      boolean isOff = fields.isOff(schedule);
      return new Declared(
          isOff ? Map.of() : fields.of(id, task.name(), schedule),
          schedule.override(),
          isOff,
          null);
    } catch (IllegalArgumentException e) {
      throw wrong(method, String.valueOf(e.getMessage()), e);
    }
  }

  private static ConfigurationException wrong(
      Method method, String why, @Nullable Throwable cause) {
    return new ConfigurationException(
        "@Schedule on %s.%s: %s"
            .formatted(method.getDeclaringClass().getSimpleName(), method.getName(), why),
        cause);
  }

  private String hash(Map<String, Declared> schedules) {
    return Hash.of(json.writeValueAsString(schedules)).hex();
  }
}
