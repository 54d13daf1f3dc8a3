package dev.warren.worker.autoconfigure;

import dev.warren.Warren;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenSettings;
import dev.warren.autoconfigure.EarlyEngine;
import dev.warren.autoconfigure.IdleWorker;
import dev.warren.autoconfigure.WarrenAutoConfiguration;
import dev.warren.process.LocalWorkers;
import dev.warren.process.ProcessOrders;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.transport.Transport;
import dev.warren.wire.ConsumedQueues;
import dev.warren.wire.DeclaredTurns;
import dev.warren.wire.WireFormat;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.declare.Initializer;
import dev.warren.worker.execute.IsolationRouter;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.TaskRules;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.log.TaskLogs;
import dev.warren.worker.process.ChildMain;
import dev.warren.worker.process.ChildSettings;
import dev.warren.worker.process.ChildTasks;
import dev.warren.worker.process.NamedMethods;
import dev.warren.worker.process.ProcessExecutor;
import dev.warren.worker.runtime.WorkerRuntime;
import dev.warren.worker.telemetry.WorkerTelemetry;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.info.BuildProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Turns a Spring application into a worker: callers can run every bean's {@link
 * dev.warren.worker.Task} methods by name. To disable the worker, for instance in a test, set
 * {@code warren.worker.enabled=false}.
 */
@AutoConfiguration(after = WarrenAutoConfiguration.class, before = LifecycleAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "warren.worker.enabled", matchIfMissing = true)
@EnableConfigurationProperties({WorkerProperties.class, RehearsalProperties.class})
public class WorkerAutoConfiguration {

  @Bean
  TaskRegistry warrenTaskRegistry(
      WireFormat wire, WorkerProperties properties, ListableBeanFactory beans) {
    TaskRegistry registry =
        new TaskRegistry(wire, properties.celery().exceptions(), properties.celery().results())
            .retryingByDefault(properties.defaultRetries());
    NamedMethods.follow(
        registry,
        type -> beans.getBeanProvider(type).getIfUnique(),
        () -> beans.getBeanProvider(Warren.class).getIfUnique());
    return registry;
  }

  @Bean
  DeclaredTurns warrenDeclaredTurns(TaskRegistry registry) {
    return new DeclaredTurns(registry::turnRules);
  }

  @Bean
  TaskBeans warrenTaskBeans(ListableBeanFactory beans, TaskRegistry registry) {
    return new TaskBeans(beans, registry);
  }

  @Bean
  Initializer warrenInitializer(
      TaskRegistry registry, ListableBeanFactory beans, WorkerProperties properties) {
    return new Initializer(
        registry,
        () -> TaskBeans.initialize(beans),
        properties.initializer(),
        properties.initializerArgs());
  }

  /** The worker itself, which consumes a queue. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnProperty(name = ChildMain.ROLE, havingValue = "worker", matchIfMissing = true)
  static class Consuming {

    @Bean
    ConsumedQueues warrenConsumedQueues(
        Transport transport, WorkerProperties properties, ListableBeanFactory beans) {
      String defaultQueue = transport.settings().defaultQueue();
      return new ConsumedQueues(
          TaskBeans.withQueues(properties, beans, defaultQueue).consumed(defaultQueue).stream()
              .map(ConsumedQueue::name)
              .toList());
    }

    @Bean
    WorkerRuntime warrenWorkerRuntime(
        Transport transport,
        TaskRegistry registry,
        WorkerProperties properties,
        ApplicationContext application,
        ObjectProvider<WorkerTelemetry> telemetry,
        ObjectProvider<WarrenTelemetry> spans) {
      WorkerRuntime runtime =
          new WorkerRuntime(
              transport,
              registry.wire(),
              registry,
              TaskBeans.withQueues(properties, application, transport.settings().defaultQueue()),
              // Never virtual: tasks that compute would occupy the carriers of the web requests.
              timer ->
                  new IsolationRouter(
                      registry,
                      TaskRules.of(properties),
                      new ThreadExecutor(
                          registry,
                          timer,
                          TaskLogs.orWarning(properties.captureLogs()),
                          properties.stackAt()),
                      () -> processes(transport, registry, properties, application)),
              telemetry.getIfAvailable(() -> WorkerTelemetry.NONE),
              spans.getIfAvailable(() -> WarrenTelemetry.NONE));
      Map<String, String> identity = identity(application);
      runtime.heartbeat().add("application", () -> identity);
      registry.build().of(identity.get("name"), identity.get("version"));
      return runtime;
    }

    /** The application's name and version, as far as it has them. */
    private static Map<String, String> identity(ApplicationContext application) {
      BuildProperties build = application.getBeanProvider(BuildProperties.class).getIfUnique();
      Environment environment = application.getEnvironment();
      Map<String, String> identity = new HashMap<>();
      identity.put(
          "name",
          environment.getProperty(
              "spring.application.name",
              build == null ? "" : Objects.toString(build.getArtifact(), "")));
      identity.put(
          "version",
          environment.getProperty(
              "spring.application.version",
              build == null ? "" : Objects.toString(build.getVersion(), "")));

      identity.values().removeIf(String::isBlank);
      return Map.copyOf(identity);
    }

    private static ProcessExecutor processes(
        Transport transport,
        TaskRegistry registry,
        WorkerProperties properties,
        ApplicationContext beans) {
      WarrenSettings settings = transport.settings();
      Supplier<String> socket = transport.childSocket();
      ApplicationOrigin application =
          beans.getBeanProvider(ApplicationOrigin.class).getIfAvailable();
      if (application == null) {
        throw new ConfigurationException(
            "tasks run in processes only in an application that SpringApplication has started;"
                + " set warren.worker.isolation=thread",
            null);
      }
      return new ProcessExecutor(
              registry,
              registry.wire(),
              ChildSettings.of(
                  properties,
                  application.inherited(System.getenv().keySet()),
                  settings.maxMessageBytes()),
              () -> {
                ProcessOrders orders =
                    application
                        .with(TaskBeans.NAMES, new TaskBeans(beans, registry).names())
                        .orders(properties, settings.maxMessageBytes());
                return socket == null
                    ? orders
                    : orders.withSystemProperty(LocalWorkers.PARENT, socket.get());
              })
          .alone(socket != null);
    }

    @Bean
    ScheduleBeans warrenScheduleBeans(
        ListableBeanFactory beans,
        Environment environment,
        ObjectProvider<BuildProperties> build,
        WireFormat wire) {
      return new ScheduleBeans(beans, environment, build.getIfAvailable(), wire.mapper());
    }

    @Bean
    IdleWorker warrenIdleWorker(TaskBeans tasks) {
      return new IdleWorker(tasks::hasAny);
    }

    @Bean
    ContextPause warrenContextPause(WorkerRuntime runtime) {
      return new ContextPause(runtime);
    }

    @Bean
    StartRehearsal warrenStartRehearsal(
        WorkerRuntime runtime, RehearsalProperties rehearsal, ObjectProvider<EarlyEngine> engines) {
      return new StartRehearsal(runtime, rehearsal.rehearse(), engines);
    }

    @Bean
    WorkerLifecycle warrenWorkerLifecycle(
        WorkerRuntime runtime,
        TaskBeans tasks,
        IdleWorker idle,
        ScheduleBeans schedules,
        Initializer initializer,
        WorkerProperties properties,
        StartRehearsal rehearsal) {
      return new WorkerLifecycle(
          runtime,
          tasks,
          idle,
          () -> {
            if (properties.declareSchedules()) {
              schedules.declare(runtime);
            }
            initializer.run();
            rehearsal.run();
          },
          properties.readyFile());
    }

    /**
     * Ends the process with exit code 0 after {@code warren.worker.max-tasks} tasks. Other
     * activities of the application must not keep a worker alive that takes no tasks.
     */
    @Bean
    InitializingBean warrenEndAfterMaxTasks(
        WorkerRuntime runtime, ConfigurableApplicationContext context) {
      Runnable exit = () -> System.exit(SpringApplication.exit(context));
      return () -> runtime.spent().thenRun(() -> new Thread(exit, "warren-end").start());
    }
  }

  /** A child of the worker, which receives tasks one by one. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnProperty(name = ChildMain.ROLE, havingValue = ChildMain.CHILD)
  static class Child {

    @Bean(AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME)
    static ChildLifecycle warrenChildLifecycle() {
      return new ChildLifecycle();
    }

    @Bean
    static ChildBeans warrenChildBeans(Environment environment) {
      return new ChildBeans(environment.getProperty(ChildMain.FOLDER, ""));
    }

    @Bean
    ChildTasks warrenChildTasks(
        TaskRegistry registry,
        TaskBeans tasks,
        Initializer initializer,
        WorkerProperties properties,
        Environment environment,
        ObjectProvider<WarrenTelemetry> telemetry) {
      return new ChildTasks(
          registry,
          properties.captureLogs(),
          properties.stackAt(),
          () -> {
            tasks.register(environment.getProperty(TaskBeans.NAMES, ""));
            initializer.run();
          },
          telemetry.getIfAvailable(() -> WarrenTelemetry.NONE));
    }
  }
}
