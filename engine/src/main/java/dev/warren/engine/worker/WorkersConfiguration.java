package dev.warren.engine.worker;

import dev.warren.control.RemoteControl;
import dev.warren.engine.ObserveProperties;
import dev.warren.engine.ObserveProperties.Observe;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.search.KnownSecrets;
import dev.warren.transport.ControlBus;
import dev.warren.transport.KnownQueues;
import dev.warren.transport.Transport;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.step.Claimers;
import java.time.Clock;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Listens to workers, and lets other parts of the producer send commands to them. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ObserveProperties.class)
@Import({CeleryWorkers.class})
class WorkersConfiguration {

  private static final Logger log = LoggerFactory.getLogger(WorkersConfiguration.class);

  @Bean
  RemoteControl remoteControl(ControlBus control, Claimers claimers, Transport transport) {
    return new RemoteControl(control, claimers, transport.clock());
  }

  @Bean
  Throughput throughput(Transport broker) {
    return new Throughput(broker.knownQueues().names(), System::nanoTime);
  }

  @Bean
  WorkerRegistry workerRegistry(CeleryWorkers celery, Throughput throughput) {
    return new WorkerRegistry(celery, throughput, System::nanoTime);
  }

  @Bean(destroyMethod = "close")
  @Nullable AutoCloseable workerEvents(
      Transport broker,
      WireFormat wire,
      ControlBus control,
      WorkerRegistry registry,
      KnownSecrets secrets,
      Clock clock,
      ObserveProperties properties) {
    return properties.observe() == Observe.OFF
        ? null
        : control.listenToWorkers(
            () -> control.send(ControlRequest.toAll("heartbeat", Map.of(), null)),
            body -> add(registry, secrets, broker.knownQueues(), wire.mapper(), body, clock));
  }

  /** Anyone who may publish on the virtual host can send such a message. */
  private static void add(
      WorkerRegistry registry,
      KnownSecrets secrets,
      KnownQueues queues,
      JsonMapper json,
      byte[] body,
      Clock clock) {
    try {
      WorkerEvent event = WorkerEvent.read(json.readTree(body), clock.instant());
      if (event != null) {
        event.queues().keySet().forEach(queues::learn);
        registry.add(event);
        secrets.announce(event.warren(SecretPlaces.ANNOUNCED));
      }
    } catch (StoreUnavailableException e) {
      log.debug("the places of a worker's secrets are saved with its next heartbeat", e);
    } catch (JacksonException e) {
      log.debug("the event of a worker is not JSON", e);
    }
  }
}
