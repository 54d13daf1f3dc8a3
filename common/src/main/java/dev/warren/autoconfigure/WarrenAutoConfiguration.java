package dev.warren.autoconfigure;

import dev.warren.CallInterceptor;
import dev.warren.ContextCarrier;
import dev.warren.Limits;
import dev.warren.Schedules;
import dev.warren.StoredTasks;
import dev.warren.Warren;
import dev.warren.WarrenException;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.client.EmbeddedWarren;
import dev.warren.client.RabbitWarren;
import dev.warren.concurrent.Threads;
import dev.warren.memory.LocalTransport;
import dev.warren.rabbit.Broker;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.transport.Transport;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.QueueJson;
import io.micrometer.observation.ObservationPredicate;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import tools.jackson.databind.JacksonModule;

/**
 * Provides the beans {@link Warren}, {@link WorkerPool} and {@link StoredTasks} to a Spring
 * application, with the connection from {@code spring.rabbitmq.*} and the settings from {@code
 * warren.*}.
 *
 * <p>Warren copies the addresses, credentials and TLS settings of Spring AMQP's connection factory,
 * but opens its own two connections. The application starts even if the broker is unavailable. The
 * start fails if the broker refuses the user or the virtual host.
 */
@AutoConfiguration
@ConditionalOnClass(CachingConnectionFactory.class)
@EnableConfigurationProperties({
  ApplicationSettings.class,
  WarrenSettings.class,
  ContextSettings.class,
  PayloadSettings.class,
  EmbeddedSettings.class
})
public class WarrenAutoConfiguration {

  @Bean
  @ConditionalOnMissingClass({
    "org.springframework.boot.amqp.autoconfigure.RabbitAnnotationDrivenConfiguration",
    "org.springframework.boot.rabbitmq.autoconfigure.RabbitAnnotationDrivenConfiguration"
  })
  ListenerCheck warrenListenerCheck(ConfigurableApplicationContext context) {
    return new ListenerCheck(context.getBeanFactory());
  }

  /** Another thread must not create beans while the application starts; it waits for the engine. */
  private static void startEngineOnDemand(
      Transport transport, ConfigurableApplicationContext context) {
    if (context.getBeanNamesForType(EarlyEngine.class, true, false).length == 0) {
      return;
    }
    Thread starter = Thread.currentThread();
    AtomicBoolean isAsked = new AtomicBoolean();
    transport
        .ownEngine()
        .expect(() -> {
          if (starter.equals(Thread.currentThread())
              && !isAsked.getAndSet(true)
              && !context.isRunning()) {
            context.getBeanProvider(EarlyEngine.class).ifAvailable(EarlyEngine::start);
          }
        });
  }

  /** Only the setting chooses memory: a broker that is away must not become a private one. */
  @Bean
  @ConditionalOnMissingBean
  Transport warrenTransport(
      EmbeddedSettings embedded,
      ConfigurableApplicationContext context,
      WarrenSettings settings,
      ObjectProvider<WireFormat> wire,
      @Value("${spring.application.name:warren-client}") String name) {
    if (embedded.embedded()) {
      LocalTransport memory = new LocalTransport(settings, wire.getObject());
      if (EmbeddedSettings.isChildOfEmbedded(context.getEnvironment())) {
        memory
            .ownEngine()
            .refuse(
                "with warren.embedded=true a task in a child process cannot store a task: enqueue in a"
                    + " transaction, start a child of a durable task, run this task in a thread, or use RabbitMQ");
      }
      startEngineOnDemand(memory, context);
      return memory;
    }
    SpringConnection connection = SpringConnection.of(context);
    Broker broker = new Broker(connection.factory(), connection.addresses(), settings, name);
    WarrenException failure = broker.start();
    if (failure instanceof AccessRefusedException) {
      broker.close();
      throw failure;
    }
    startEngineOnDemand(broker, context);
    return broker;
  }

  /**
   * Converts arguments and results. Jackson's modules that are beans apply to them, as they do to
   * Spring's own JSON. Other settings of Spring's JSON do not: all clients and workers of a queue
   * must agree on the format.
   */
  @Bean
  @ConditionalOnMissingBean
  WireFormat warrenWireFormat(
      WarrenSettings settings,
      ObjectProvider<JacksonModule> modules,
      PayloadSettings payloads,
      ListableBeanFactory beans) {
    WireFormat wire = new WireFormat(settings.maxMessageBytes(), modules.orderedStream().toList());
    PayloadCodecs.addTo(wire.payloads(), payloads, beans);
    QueueJson.of(wire.mapper()).openWith(() -> beans.getBean(Warren.class));
    return wire;
  }

  @Bean
  @Lazy(false)
  SingletonReceivers warrenSingletonReceivers(ConfigurableListableBeanFactory beans) {
    return new SingletonReceivers(beans);
  }

  @Bean
  @Nullable UnreachableParts warrenUnreachableParts(
      EmbeddedSettings settings, ConfigurableListableBeanFactory beans, Environment environment) {
    return settings.embedded() ? new UnreachableParts(beans, environment) : null;
  }

  @Bean
  static CommitListener warrenCommitListener() {
    return new CommitListener();
  }

  @Bean
  FollowersLifecycle warrenFollowers(ConfigurableListableBeanFactory beans) {
    return new FollowersLifecycle(beans);
  }

  @Bean
  UnknownSettings warrenUnknownSettings(ListableBeanFactory beans, Environment environment) {
    return new UnknownSettings(beans, environment);
  }

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  Warren warren(
      Transport transport,
      WireFormat wire,
      ObjectProvider<WarrenTelemetry> telemetry,
      ListableBeanFactory beans,
      ObjectProvider<CallInterceptor> interceptors) {
    WarrenTelemetry spans = telemetry.getIfAvailable(() -> WarrenTelemetry.NONE);
    UnaryOperator<StoredTasks> around = stored -> new TransactionalTasks(stored, beans);
    Warren warren =
        transport instanceof Broker broker
            ? RabbitWarren.on(broker, wire, spans, around)
            : new EmbeddedWarren((LocalTransport) transport, wire, spans, around);
    interceptors.orderedStream().forEach(warren::intercept);
    return warren;
  }

  @Bean(destroyMethod = "")
  @Lazy
  @ConditionalOnMissingBean
  @ConditionalOnSingleCandidate(Warren.class)
  StoredTasks warrenStoredTasks(Warren warren) {
    return warren.stored();
  }

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  @ConditionalOnSingleCandidate(Warren.class)
  Schedules warrenSchedules(Warren warren) {
    return warren.stored().schedules();
  }

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  @ConditionalOnSingleCandidate(Warren.class)
  Limits warrenLimits(Warren warren) {
    return warren.stored().limits();
  }

  /** No bean if nothing travels, so that calls and tasks pass no interceptor. */
  @Bean
  @Order(Ordered.HIGHEST_PRECEDENCE)
  @Nullable ContextCarrier warrenContext(ContextSettings settings) {
    return settings.equals(new ContextSettings(null, null, null, null))
        ? null
        : new BuiltInContext(settings);
  }

  /** The pool of the default queue. It ends with {@link Warren}. */
  @Bean(destroyMethod = "")
  @Lazy
  @Fallback
  @ConditionalOnMissingBean
  @ConditionalOnSingleCandidate(Warren.class)
  WorkerPool warrenWorkerPool(Warren warren) {
    return warren.pool();
  }

  @ConditionalOnClass(name = "io.micrometer.observation.ObservationPredicate")
  static class WithObservations {

    /** An observed data source would begin a trace for each poll of the outbox. */
    @Bean
    static ObservationPredicate warrenUnobservedOutbox() {
      return (name, context) ->
          !(Thread.currentThread().getName().equals(Threads.OUTBOX)
              && name != null
              && name.startsWith("jdbc."));
    }
  }
}
