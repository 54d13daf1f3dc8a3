package dev.warren.test;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.CallInterceptor;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.autoconfigure.TransactionalTasks;
import dev.warren.rabbit.Broker;
import dev.warren.test.memory.MemoryWarren;
import dev.warren.wire.WireFormat;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.WorkerTasks;
import dev.warren.worker.runtime.WorkerRuntime;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Gives the application of a {@link WarrenTest} its probe, and a Warren in memory unless it has a
 * broker.
 */
record ProbeBeans(WarrenProbe.Mode mode) implements ContextCustomizer {

  /** Spring finds this in {@code spring.factories}. */
  static final class Factory implements ContextCustomizerFactory {

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
        Class<?> test, List<ContextConfigurationAttributes> attributes) {
      WarrenTest annotation =
          TestContextAnnotationUtils.findMergedAnnotation(test, WarrenTest.class);
      return annotation == null ? null : new ProbeBeans(annotation.mode());
    }
  }

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    GenericApplicationContext beans = (GenericApplicationContext) context;
    beans.registerBean(
        SubmittedCalls.class, () -> new SubmittedCalls(beans.getBean(WireFormat.class).mapper()));
    if (mode == WarrenProbe.Mode.BROKER) {
      onBroker(beans);
    } else {
      inMemory(beans);
    }
  }

  private static void onBroker(GenericApplicationContext beans) {
    beans.registerBean(RealBroker.class, RealBroker::new);
    beans.registerBean(
        WarrenProbe.class,
        () -> {
          List<String> queues =
              beans.getBeanProvider(WorkerRuntime.class).stream()
                  .flatMap(worker -> worker.queueNames().stream())
                  .toList();
          return WarrenProbe.onBroker(
              beans.getBean(Warren.class),
              beans.getBean(SubmittedCalls.class),
              beans.getBean(RealBroker.class),
              queues,
              () -> {});
        });
  }

  /** The role also keeps an embedded engine from starting. The broker is never connected. */
  private void inMemory(GenericApplicationContext beans) {
    beans
        .getEnvironment()
        .getPropertySources()
        .addFirst(
            new MapPropertySource(
                "warren-test",
                Map.of(
                    "warren.worker.role",
                    WorkerTasks.ROLE,
                    "management.health.warren.enabled",
                    false,
                    "management.health.rabbit.enabled",
                    false)));
    beans.registerBean(
        Broker.class,
        () ->
            new Broker(
                new ConnectionFactory(),
                List.of(),
                beans.getBean(WarrenSettings.class),
                "warren-test"));
    beans.registerBean(
        "warren",
        MemoryWarren.class,
        () -> {
          WireFormat wire = beans.getBean(WireFormat.class);
          Supplier<WorkerTasks> tasks =
              SingletonSupplier.of(
                      () ->
                          beans
                              .getBeanProvider(WorkerTasks.class)
                              .getIfAvailable(
                                  () -> new WorkerTasks(new TaskRegistry(wire), List.of())))
                  ::obtain;
          MemoryWarren warren =
              new MemoryWarren(
                  beans.getBean(WarrenSettings.class),
                  wire,
                  tasks,
                  beans.getBean(SubmittedCalls.class)::add,
                  mode == WarrenProbe.Mode.INLINE,
                  stored -> new TransactionalTasks(stored, beans));
          beans.getBeanProvider(CallInterceptor.class).orderedStream().forEach(warren::intercept);
          warren.declareLimits(beans.getEnvironment());
          return warren;
        });
    beans.registerBean(
        WarrenProbe.class,
        () -> {
          MemoryWarren warren = beans.getBean(MemoryWarren.class);
          return new WarrenProbe(
              warren, beans.getBean(SubmittedCalls.class), warren::advance, () -> {});
        });
    // A wrong task stops the start, as it does outside of tests.
    beans.registerBean(
        "warrenTestTasks",
        SmartInitializingSingleton.class,
        () -> () -> beans.getBeanProvider(WorkerTasks.class).ifAvailable(tasks -> {}));
  }
}
