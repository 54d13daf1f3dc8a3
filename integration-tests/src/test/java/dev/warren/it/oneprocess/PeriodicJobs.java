package dev.warren.it.oneprocess;

import static org.springframework.test.util.ReflectionTestUtils.getField;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.embed.EmbeddedEngine;
import dev.warren.it.kit.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.springframework.util.ReflectionUtils;

/** Lets an engine run all of its statements that no call of the store's contracts reaches. */
public final class PeriodicJobs {
  private PeriodicJobs() {}

  /** Starts an instance, runs a task of each kind and then each periodic job, and stops it. */
  public static void runOn(String url) throws Exception {
    try (Instance instance = new Instance(url).start()) {
      for (var call :
          List.of(
              Chores.PLAIN.with("a").priority(3).countdown(Duration.ofMillis(1)),
              Chores.PLAIN.with("b").limits("single"),
              Chores.JOURNEY.with("c", 1))) {
        instance.result(instance.tasks().enqueue(call));
      }
      instance.tasks().enqueue(Chores.PLAIN.with("d").countdown(Duration.ofDays(1)));
      for (SerialScheduler scheduler : schedulersOf(instance)) {
        List<Object> jobs;
        synchronized (scheduler) {
          jobs = List.copyOf(((Map<?, ?>) getField(scheduler, "delayed")).keySet());
        }
        for (Object job : jobs) {
          scheduler.submit((Runnable) job).get(Deadline.TASK.toSeconds(), TimeUnit.SECONDS);
        }
      }
    }
  }

  private static List<SerialScheduler> schedulersOf(Instance instance) {
    List<SerialScheduler> schedulers = new ArrayList<>();
    var engine = instance.beans.getBean(EmbeddedEngine.class).context();
    for (Object bean : engine.getBeansOfType(Object.class).values()) {
      if (bean instanceof SerialScheduler scheduler) {
        schedulers.add(scheduler);
      }
      ReflectionUtils.doWithFields(
          bean.getClass(),
          field -> schedulers.add((SerialScheduler) getField(bean, field.getName())),
          field -> field.getType() == SerialScheduler.class);
    }
    return schedulers;
  }
}
