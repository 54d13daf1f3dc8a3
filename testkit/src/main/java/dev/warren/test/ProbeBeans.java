package dev.warren.test;

import dev.warren.CallInterceptor;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.autoconfigure.TransactionalTasks;
import dev.warren.test.rig.Rig;
import dev.warren.transport.Transport;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Isolation;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.runtime.WorkerRuntime;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinitionCustomizer;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Gives the application of a {@link WarrenTest} its probe, and a broker and an engine in this
 * process unless it has its own.
 */
record ProbeBeans(WarrenProbe.Mode mode) implements ContextCustomizer {
  private static final String RIG = "warrenTestRig";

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
      inProcess(beans);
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

  /**
   * The kit has an engine of its own, so that of the application does not start, nor its console.
   */
  private void inProcess(GenericApplicationContext beans) {
    beans
        .getEnvironment()
        .getPropertySources()
        .addFirst(
            new MapPropertySource(
                "warren-test",
                Map.of(
                    "warren.enabled",
                    true,
                    "warren.embedded",
                    false,
                    "warren.engine.enabled",
                    false,
                    "warren.producer.observe",
                    "workers",
                    "warren.worker.management.port",
                    "",
                    "management.health.warren.enabled",
                    false,
                    "management.health.rabbit.enabled",
                    false)));
    beans.registerBean(
        RIG,
        Rig.class,
        () ->
            Rig.forApplication(
                beans.getBean(WarrenSettings.class),
                beans.getBean(WireFormat.class),
                beans.getEnvironment(),
                mode == WarrenProbe.Mode.INLINE));
    BeanDefinitionCustomizer ofTheRig = bean -> bean.setDependsOn(RIG);
    beans.registerBean(
        "warrenTestTransport",
        Transport.class,
        () -> beans.getBean(Rig.class).transport(),
        ofTheRig);
    beans.registerBean(
        "warrenClock",
        Clock.class,
        () -> beans.getBean(Rig.class).clock(),
        bean -> bean.setFallback(true));
    beans.registerBean(
        "warren",
        Warren.class,
        () -> {
          Warren warren =
              beans
                  .getBean(Rig.class)
                  .warren(
                      beans.getBean(SubmittedCalls.class)::add,
                      stored -> new TransactionalTasks(stored, beans));
          beans.getBeanProvider(CallInterceptor.class).orderedStream().forEach(warren::intercept);
          return warren;
        },
        ofTheRig);
    beans.registerBean(
        WarrenProbe.class,
        () ->
            new WarrenProbe(
                beans.getBean("warren", Warren.class),
                beans.getBean(SubmittedCalls.class),
                beans.getBean(Rig.class),
                () -> {}));
    beans.getBeanFactory().addBeanPostProcessor(new WorkerOfTheRig(beans));
    beans.addApplicationListener(event -> {
      if (event instanceof ContextRefreshedEvent started
          && started.getApplicationContext().equals(beans)) {
        beans.getBean(Rig.class).begin();
      }
    });
    beans.addApplicationListener(new EmptyBeforeDrain(beans));
  }

  private record EmptyBeforeDrain(ApplicationContext beans)
      implements ApplicationListener<ContextClosedEvent>, Ordered {
    @Override
    public void onApplicationEvent(ContextClosedEvent closed) {
      if (closed.getApplicationContext().equals(beans)) {
        beans.getBean(Rig.class).empty();
      }
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }

  /**
   * Gives the application's worker to the rig. It must not end the JVM, or tell a cluster that it
   * is ready.
   */
  private record WorkerOfTheRig(GenericApplicationContext beans) implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      if (bean instanceof WorkerRuntime worker) {
        beans.getBean(Rig.class).attach(worker);
      }
      return bean instanceof WorkerProperties own
          ? own.withConcurrency(Rig.SLOTS)
              .withIsolation(Isolation.THREAD)
              .withMaxTasks(null)
              .withReadyFile(null)
          : bean;
    }
  }
}
