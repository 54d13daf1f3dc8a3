package dev.warren.engine.observe;

import dev.warren.engine.ObserveProperties;
import dev.warren.engine.ObserveProperties.Observe;
import dev.warren.engine.db.Database;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.transport.ControlBus;
import dev.warren.wire.WireFormat;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Observes tasks if {@code warren.producer.observe} is {@code tasks}. */
@Configuration(proxyBeanMethods = false)
class ObserveConfiguration {

  private static final String QUEUE = "warren.observed.";

  @Bean
  Observer observer(ObservedTasks store, ObserveProperties properties, MeterRegistry metrics) {
    Observer observer = new Observer(store, properties.observeRate(), System::nanoTime);
    FunctionCounter.builder("warren.observed.dropped", observer, Observer::dropped)
        .description("observed tasks, and events of tasks, that this producer has not stored")
        .register(metrics);
    return observer;
  }

  @Bean
  CeleryStarts celeryStarts(Database database, WorkerRegistry workers) {
    return new CeleryStarts(
        database, name -> workers.find(name).filter(worker -> !worker.isWarren()).isPresent());
  }

  @Bean(destroyMethod = "close")
  @Nullable AutoCloseable taskEvents(
      ControlBus control,
      WireFormat wire,
      TaskReads database,
      Observer observer,
      CeleryStarts starts,
      WorkerRegistry workers,
      Clock clock,
      ObserveProperties properties) {
    TaskEventReader reader =
        new TaskEventReader(
            wire.mapper(), worker -> onlyQueue(workers, worker), clock, observer::drop);
    return properties.observe() != Observe.TASKS
        ? null
        : control.listenToTasks(
            () -> QUEUE + database.storeId(),
            reader::read,
            events -> {
              observer.add(events);
              starts.add(events);
            });
  }

  /** Celery's workers do not say which of their queues a task comes from. */
  private static @Nullable String onlyQueue(WorkerRegistry workers, String name) {
    Set<String> queues =
        workers
            .find(name)
            .map(KnownWorker::event)
            .map(event -> event.queues().keySet())
            .orElse(Set.of());
    return queues.size() == 1 ? queues.iterator().next() : null;
  }

  @Bean(destroyMethod = "close")
  EventSwitch eventSwitch(
      ControlBus control, WorkerRegistry workers, ObserveProperties properties) {
    EventSwitch eventSwitch = new EventSwitch(workers::live, control::send, System::nanoTime);
    if (properties.observe() == Observe.TASKS) {
      eventSwitch.start();
    }
    return eventSwitch;
  }
}
