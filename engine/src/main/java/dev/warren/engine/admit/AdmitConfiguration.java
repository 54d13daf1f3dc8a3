package dev.warren.engine.admit;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.engine.outbox.OutboxRelay;
import dev.warren.engine.pause.PausedQueues;
import dev.warren.engine.request.RefusalException;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.store.flow.Limit;
import dev.warren.engine.store.jdbc.AdmissionRound;
import dev.warren.engine.store.jdbc.LimitRows;
import dev.warren.engine.store.series.TaskCounts;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.rabbit.Broker;
import java.time.Clock;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import tools.jackson.databind.json.JsonMapper;

/** Assembles flow control. */
@Configuration(proxyBeanMethods = false)
class AdmitConfiguration {

  private static final String SETTINGS = "warren.limits";

  /** The settings of one limit. */
  record LimitSettings(
      @Nullable Integer concurrent,
      @Nullable String rate,
      @Nullable Integer burst,
      Limit.@Nullable Rule perKey) {}

  /** A wrong limit in the settings stops the start. */
  @Bean
  Limits limits(
      LimitRows rows, WorkerRegistry workers, RequestBinder binder, Environment settings) {
    Map<String, Limit> declared = new TreeMap<>();
    Binder.get(settings)
        .bind(
            SETTINGS,
            Bindable.mapOf(String.class, LimitSettings.class),
            new NoUnboundElementsBindHandler(
                BindHandler.DEFAULT, new UnboundElementsSourceFilter()))
        .orElse(Map.of())
        .forEach(
            (name, limit) -> {
              try {
                declared.put(
                    name, LimitBody.read(name, JsonMapper.shared().valueToTree(limit), binder));
              } catch (RefusalException e) {
                throw new ConfigurationException(
                    "%s.%s: %s".formatted(SETTINGS, name, e.getMessage()), e);
              }
            });
    return new Limits(rows, workers, declared);
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  Admission admission(
      AdmissionRound rounds,
      Limits limits,
      OutboxRelay relay,
      Broker broker,
      PausedQueues paused,
      WorkerRegistry workers,
      TaskCounts counts,
      Clock clock) {
    Admission admission =
        new Admission(
            rounds,
            limits,
            relay,
            queue -> broker.state() == Broker.State.UP && !paused.isPaused(queue),
            workers,
            clock);
    counts.onTurns(admission::wake);
    return admission;
  }
}
