package dev.warren.worker.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Causes;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.declare.PlainTasks;
import dev.warren.worker.execute.DeclaredSchedules;
import dev.warren.worker.execute.TaskRegistry;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

/** What the start says about stored methods. */
@SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // only their declarations count
class StoringProxiesTest {

  private static final WireFormat WIRE = new WireFormat(1_000_000);

  static class Private {
    @Stored
    private void run() {}
  }

  static class Static {
    @Stored
    static void run() {}
  }

  @Lazy
  static class Final {
    @Stored
    final void run() {}
  }

  static final class FinalClass {
    @Stored
    void run() {}
  }

  @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class Scoped {
    @Stored
    public void run() {}
  }

  static class Overloads {
    @Stored
    void run() {}

    @Stored
    void run(int times) {}
  }

  static class TwoNames {
    @Stored("a")
    @Task("b")
    void run() {}
  }

  static class Returns {
    @Stored
    int run() {
      return 1;
    }
  }

  static class Answers {
    @Stored
    @EventListener
    String on(Integer event) {
      return "";
    }
  }

  static class Rollback {
    @Stored
    @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
    void on(String event) {}
  }

  static class NoOutbox {
    @Stored
    @TransactionalEventListener
    void on(String event) {}
  }

  static class RetriedOnce {
    @Stored
    @Task(once = true)
    @Retryable
    void run() {}
  }

  static class WrongKey {
    @Stored(key = "#custmer")
    void run(String customer) {}
  }

  static class BareKey {
    @Stored(key = "customer")
    void run(String customer) {}
  }

  static class NoKey {
    @Stored(inOrder = true)
    void run(String customer) {}
  }

  static class Anything {
    @Stored
    @EventListener
    void on(Object event) {}
  }

  record Upload(List<InputStream> files) {}

  static class Streams {
    @Stored
    void run(Upload upload) {}
  }

  static class Ping extends ApplicationEvent {
    private static final long serialVersionUID = 1L;

    Ping(Object source) {
      super(source);
    }
  }

  static class Sourced {
    @Stored
    @EventListener
    void on(Ping event) {}
  }

  record Box<T>(T value) {}

  static class Wildcard {
    @Stored
    void run(Box<?> box) {}
  }

  record Typed(String value) implements ResolvableTypeProvider {
    @Override
    public ResolvableType getResolvableType() {
      return ResolvableType.forClass(Typed.class);
    }
  }

  static class Resolvable {
    @Stored
    void run(Typed typed) {}
  }

  static class Hidden {
    private int value;
  }

  static class Empty {
    @Stored
    void run(Hidden hidden) {}
  }

  static class Ambiguous {
    Ambiguous(int a, int b) {}

    Ambiguous(long a, long b, long c) {}
  }

  static class Uncreatable {
    @Stored
    CompletableFuture<Ambiguous> run() {
      return new CompletableFuture<>();
    }
  }

  static class Quick {
    @Stored
    @Scheduled(fixedRate = 500)
    void run() {}
  }

  static class AtTheStart {
    @Stored
    @Scheduled(initialDelay = 1000)
    void run() {}
  }

  static class WrongCron {
    @Stored
    @Scheduled(cron = "0 0 25 * * *")
    void run() {}
  }

  static class WrongZone {
    @Stored
    @Scheduled(cron = "@daily", zone = "Mars")
    void run() {}
  }

  static class WrongDelay {
    @Stored
    @Scheduled(fixedDelayString = "${missing}")
    void run() {}
  }

  static class OwnScheduler {
    @Bean
    static ScheduledAnnotationBeanPostProcessor own() {
      return new ScheduledAnnotationBeanPostProcessor();
    }

    @Stored
    @Scheduled(cron = "@yearly")
    void run() {}
  }

  static class UnknownQueue {
    @Stored(queue = "${missing}")
    void run() {}
  }

  static class TooEarly {
    @Bean
    static BeanPostProcessor processor(TooEarly needed) {
      return new BeanPostProcessor() {};
    }

    @Stored
    void run() {}
  }

  static Stream<Arguments> faults() {
    return Stream.of(
        arguments(Private.class, "remove private"),
        arguments(Static.class, "remove static"),
        arguments(Final.class, "remove final"),
        arguments(FinalClass.class, "its class is final"),
        arguments(Scoped.class, "move it to a singleton"),
        arguments(Overloads.class, "is named 'Overloads.run' too"),
        arguments(TwoNames.class, "remove one name"),
        arguments(Returns.class, "nobody can get its int"),
        arguments(Answers.class, "publish further events"),
        arguments(Rollback.class, "use AFTER_COMMIT"),
        arguments(NoOutbox.class, "warren-jdbc-spring-boot-starter"),
        arguments(RetriedOnce.class, "use @Task(maxRetries"),
        arguments(WrongKey.class, "#customer"),
        arguments(BareKey.class, "#customer"),
        arguments(NoKey.class, "inOrder needs a key"),
        arguments(Anything.class, "would arrive as a map"),
        arguments(Streams.class, "java.io.InputStream is abstract"),
        arguments(Sourced.class, "publish a record"),
        arguments(Wildcard.class, "declare its type arguments"),
        arguments(Resolvable.class, "getResolvableType with @JsonIgnore"),
        arguments(Empty.class, "pass a record"),
        arguments(Uncreatable.class, "@JsonCreator"),
        arguments(Quick.class, "whole seconds"),
        arguments(AtTheStart.class, "ApplicationReadyEvent"),
        arguments(WrongCron.class, "0 0 25"),
        arguments(WrongZone.class, "Mars"),
        arguments(WrongDelay.class, "${missing}"),
        arguments(UnknownQueue.class, "${missing}"),
        arguments(TooEarly.class, "gets no proxy"),
        arguments(OwnScheduler.class, "use Warren's @Schedule"));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void whatCannotBeStoredStopsTheStartByName(Class<?> bean, String reason) {
    assertThatThrownBy(() -> start(bean))
        .satisfies(thrown ->
            assertThat(Causes.of(thrown))
                .filteredOn(ConfigurationException.class::isInstance)
                .first()
                .asString()
                .contains(bean.getSimpleName() + ".", reason));
  }

  record Marker() {}

  enum Size {
    SMALL
  }

  record Rich(
      UUID id,
      Instant at,
      Size size,
      Map<String, Object> more,
      Optional<Rich> next,
      Box<Marker> box) {}

  abstract static class Handler<T> {
    @Stored
    void handle(T value, TaskContext context) {}
  }

  static class Renamed extends Handler<Rich> {
    @Stored(aliases = "Old.run")
    @Scheduled(cron = "@daily")
    @Scheduled(fixedRate = 60_000)
    void run() {}
  }

  @Test
  void ordinaryValuesPassAndTheSchedulesOfAFormerNameAreOff() {
    assertThat(start(Renamed.class).schedules())
        .extractingFromEntries(one -> one.getKey() + (one.getValue().off() ? " off" : ""))
        .containsExactly("old.run off", "old.run.2 off", "renamed.run", "renamed.run.2");
  }

  interface Mailer {
    @Stored
    void send(String to);
  }

  static class Smtp implements Mailer {
    @Override
    public void send(String to) {}
  }

  static class LazyMailer {
    @Bean
    @Lazy
    Mailer mailer() {
      return new Smtp();
    }
  }

  @Test
  void theTaskOfALazyBeanHasTheNameThatItsCallsStore() {
    TaskRegistry registry = new TaskRegistry(WIRE);

    start(LazyMailer.class, registry);

    assertThat(registry.names()).containsExactly("Smtp.send");
  }

  static class Caller {
    @Autowired @Lazy Caller self;

    @Stored
    void run(String text) {}

    void direct() {
      run("");
    }

    void byReference() {
      List.of("").forEach(this::run);
    }

    void throughTheProxy() {
      self.run("");
    }

    void throughTheProxyInInnerClasses(Caller given) {
      new Runnable() {
        @Override
        public void run() {
          self.run("");
          given.run("");
          (self == null ? Caller.this : self).run(toString());
        }
      }.run();
      new Handed(self).onlyProxy(self);
    }

    void besideTheProxy(long[] numbers, double weight) {
      self.run("");
      run(
          numbers[0]++ << 2 > weight
              ? "a" + -weight
              : switch (numbers.length) {
                case 1 -> "b";
                default -> "c";
              });
    }

    void inAnAnonymousClass() {
      new Runnable() {
        @Override
        public void run() {
          List.of("").forEach(text -> Caller.this.run(text));
        }
      }.run();
    }

    class Inner {
      class Innermost {
        void call() {
          run("");
        }
      }

      void create() {
        new Innermost().call();
      }
    }

    record Handed(Caller bean) {
      void call() {
        bean.run("");
      }

      void onlyProxy(Caller proxy) {
        proxy.run("");
      }
    }

    void handOver() {
      new Inner().create();
      new Handed(this).call();
    }
  }

  @Test
  void aCallThroughThisIsRefused() {
    assertThatThrownBy(() -> start(Caller.class))
        .hasMessageContainingAll(
            "through this in [direct, byReference, besideTheProxy, ",
            "Caller$2.lambda$run",
            "Innermost.call",
            "Handed.call")
        .message()
        .doesNotContain("throughTheProxy", "Caller$1", "onlyProxy");
  }

  static class Faulty {
    @Stored
    String render() {
      return "";
    }

    @Stored
    void send(Object anything) {}

    @Stored
    final void close() {}
  }

  @Test
  void oneStartNamesAllFaultyMethods() {
    assertThatThrownBy(() -> start(Faulty.class))
        .hasMessageContainingAll("Faulty.render()", "Faulty.send(Object)", "Faulty.close()");
  }

  @Test
  void aWorkerWithoutSpringRefusesStoredMethods() {
    assertThatThrownBy(() -> PlainTasks.register(new Caller(), new TaskRegistry(WIRE)))
        .hasMessageContaining("needs a Spring application");
  }

  private static DeclaredSchedules start(Class<?> bean) {
    return start(bean, new TaskRegistry(WIRE));
  }

  private static DeclaredSchedules start(Class<?> bean, TaskRegistry registry) {
    try (AnnotationConfigApplicationContext beans = new AnnotationConfigApplicationContext()) {
      beans.registerBean(WireFormat.class, () -> WIRE);
      beans.register(StoredMethodsAutoConfiguration.class, bean);
      beans.refresh();
      new TaskBeans(beans, registry).register();
      return new ScheduleBeans(beans, beans.getEnvironment(), null, WIRE.mapper()).find();
    }
  }
}
