package dev.warren.it.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.autoconfigure.WarrenAutoConfiguration;
import dev.warren.it.kit.FreePort;
import dev.warren.it.kit.TestBroker;
import dev.warren.worker.Task;
import dev.warren.worker.autoconfigure.WorkerAutoConfiguration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.rabbitmq.autoconfigure.RabbitAutoConfiguration;
import org.springframework.boot.rabbitmq.autoconfigure.RabbitConnectionDetails;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdSerializer;

/** Warren behaves in a Spring Boot application as other starters do. */
class SpringBootFitTest {

  private static final TaskRef<String> HELLO = TaskRef.of("fit.hello", String.class);

  private final String uri = TestBroker.shared().uri();
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  RabbitAutoConfiguration.class,
                  WarrenAutoConfiguration.class,
                  WorkerAutoConfiguration.class))
          .withBean(SslBundles.class, DefaultSslBundleRegistry::new)
          .withPropertyValues("warren.default-queue=" + TestBroker.uniqueName("fit"));

  /** A bean with a task. */
  public static class Greeter {

    @Task("fit.hello")
    public String hello(String name) {
      return "Hello " + name;
    }
  }

  @Test
  void theWorkerConsumesAlthoughBeansAreLazy() {
    application
        .withBean(Greeter.class)
        .withPropertyValues("spring.rabbitmq.addresses=" + uri)
        .withInitializer(context ->
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
        .run(context ->
            assertThat(context.getBean(Warren.class).pool().apply(HELLO, "you"))
                .isEqualTo("Hello you"));
  }

  @Test
  void theConnectionOfAServiceConnectionIsUsed() throws Exception {
    ConnectionFactory broker = new ConnectionFactory();
    broker.setUri(uri);
    RabbitConnectionDetails details =
        new RabbitConnectionDetails() {
          @Override
          public String getUsername() {
            return broker.getUsername();
          }

          @Override
          public String getPassword() {
            return broker.getPassword();
          }

          @Override
          public String getVirtualHost() {
            return broker.getVirtualHost();
          }

          @Override
          public List<Address> getAddresses() {
            return List.of(new Address(broker.getHost(), broker.getPort()));
          }
        };

    application
        .withBean(Greeter.class)
        .withBean(RabbitConnectionDetails.class, () -> details)
        .run(context ->
            assertThat(context.getBean(Warren.class).pool().apply(HELLO, "you"))
                .isEqualTo("Hello you"));
  }

  @Test
  void aTestOfTheApplicationNeedsNoBroker() {
    application
        .withBean(Greeter.class)
        .withPropertyValues(
            "spring.rabbitmq.addresses=amqp://127.0.0.1:" + FreePort.next(),
            "warren.worker.enabled=false")
        .run(context -> assertThat(context).hasNotFailed().hasSingleBean(Warren.class));
  }

  @Test
  void thePoolOfTheDefaultQueueIsABean() {
    application
        .withBean(Greeter.class)
        .withPropertyValues("spring.rabbitmq.addresses=" + uri)
        .run(context ->
            assertThat(context.getBean(WorkerPool.class).apply(HELLO, "you"))
                .isEqualTo("Hello you"));
  }

  /** A pool of the application's own. */
  @Configuration(proxyBeanMethods = false)
  static class OwnPool {

    @Bean
    WorkerPool workerPool(Warren warren) {
      return warren.pool(TestBroker.uniqueName("own"));
    }
  }

  @Test
  void anApplicationKeepsItsOwnPool() {
    application
        .withUserConfiguration(OwnPool.class)
        .withPropertyValues("spring.rabbitmq.addresses=" + uri, "warren.worker.enabled=false")
        .run(context -> {
          assertThat(context).hasSingleBean(WorkerPool.class);
          assertThat(context.getBean(WorkerPool.class).queue().name()).contains("own");
        });
  }

  @Test
  void anApplicationWithTwoEqualBrokersStartsWithoutAPool() {
    application
        .withBean("one", Warren.class, () -> Warren.connect(uri))
        .withBean("two", Warren.class, () -> Warren.connect(uri))
        .withPropertyValues("spring.rabbitmq.addresses=" + uri, "warren.worker.enabled=false")
        .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(WorkerPool.class));
  }

  /** A second broker, beside the one of {@code spring.rabbitmq.*}. */
  @Configuration(proxyBeanMethods = false)
  static class SecondBroker {

    @Bean(defaultCandidate = false)
    @Qualifier("archive")
    Warren archive() {
      return Warren.connect(TestBroker.shared().uri());
    }

    @Bean
    Callers callers(Warren warren, @Qualifier("archive") Warren archive) {
      return new Callers(warren, archive);
    }
  }

  record Callers(Warren warren, Warren archive) {}

  @Test
  void aSecondBrokerIsInjectedByItsQualifier() {
    application
        .withUserConfiguration(SecondBroker.class)
        .withPropertyValues("spring.rabbitmq.addresses=" + uri, "warren.worker.enabled=false")
        .run(context -> {
          Callers callers = context.getBean(Callers.class);
          assertThat(callers.warren()).isNotSameAs(callers.archive());
          assertThat(callers.archive().pool().queue()).isNotNull();
        });
  }

  /** A type of the application that needs a serializer. */
  record Name(String first) {}

  @Test
  void jacksonModulesOfTheApplicationApplyToArguments() {
    SimpleModule names = new SimpleModule("names");
    names.addSerializer(
        new StdSerializer<Name>(Name.class) {
          @Override
          public void serialize(Name name, JsonGenerator json, SerializationContext context) {
            json.writeString("dear " + name.first());
          }
        });

    application
        .withBean(Greeter.class)
        .withBean(JacksonModule.class, () -> names)
        .withPropertyValues("spring.rabbitmq.addresses=" + uri)
        .run(context ->
            assertThat(context.getBean(Warren.class).pool().apply(HELLO, new Name("Ada")))
                .isEqualTo("Hello dear Ada"));
  }
}
