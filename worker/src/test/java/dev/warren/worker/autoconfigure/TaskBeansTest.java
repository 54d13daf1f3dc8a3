package dev.warren.worker.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.TaskRef;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Kwargs;
import dev.warren.worker.Snooze;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.outcome.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** However a bean is declared, its tasks run correctly, or the start refuses them by name. */
class TaskBeansTest {
  private static final JsonMapper JSON = new WireFormat(10_000).mapper();
  private static final ScheduledExecutorService TIMER = Executors.newScheduledThreadPool(1);
  private static final TaskRef<Integer> OTHER = TaskRef.of("other", Integer.class);

  @AfterAll
  static void stop() {
    TIMER.shutdownNow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          async         | []    | {}            | FAILED no mail server | ''
          asyncInTx     | []    | {}            | FAILED no mail server | rollback
          inherited     | [[7]] | {}            | SUCCEEDED true        | ''
          declared      | [7]   | {}            | SUCCEEDED "Long"      | ''
          jdkProxy      | []    | {"count": 2}  | SUCCEEDED 6           | ''
          generic       | [2]   | {}            | SUCCEEDED 3           | commit
          notInterface  | []    | {}            | SUCCEEDED 5           | commit
          final         | []    | {}            | SUCCEEDED "set"       | ''
          lazy          | []    | {}            | SUCCEEDED 1           | ''
          prototype     | []    | {}            | SUCCEEDED 2           | ''
          scoped        | []    | {}            | SUCCEEDED 3           | ''
          factory       | []    | {}            | SUCCEEDED 4           | ''
          singleton     | []    | {}            | SUCCEEDED 5           | ''
          replace       | []    | {}            | REPLACED              | commit
          replaceCached | []    | {}            | REPLACED              | commit
          replaceRetry  | []    | {}            | REPLACED              | ran
          doNotRetry    | []    | {}            | FAILED declined       | rollback
          snooze        | []    | {}            | RETRY                 | ran
          retryable     | []    | {}            | FAILED busy           | ran ran
          replaceInside | []    | {}            | FAILED the transaction around replaceWith | rollback
          hiddenFuture  | []    | {}            | FAILED dev.warren.worker.autoconfigure    | ''
          kwargs        | ["a"] | {"x": 1}      | SUCCEEDED "a{x=1}"    | ''
          kwargs        | []    | {"to": "a"}   | SUCCEEDED "a{}"       | ''
          kwargs        | ["a"] | {"x": "text"} | FAILED argument 'rest' cannot be | ''
          nullable      | []    | {}            | SUCCEEDED "null"      | ''
          """)
  void aTaskRunsAsWrittenInAWorkerAndInItsChild(
      String task, String args, String kwargs, String outcome, String journal) {
    try (var worker = application(false);
        var child = application(true)) {
      TaskRegistry inWorker = new TaskRegistry(new WireFormat(1 << 20));
      TaskBeans tasks = new TaskBeans(worker, inWorker);
      tasks.register();
      TaskRegistry inChild = new TaskRegistry(new WireFormat(1 << 20));
      new TaskBeans(child, inChild).register(tasks.names());

      for (int twice = 0; twice < 2; twice++) { // a cache must not change the second run
        assertThat(run(inWorker, task, args, kwargs)).startsWith(outcome);
      }
      assertThat(run(inChild, task, args, kwargs)).startsWith(outcome);
      assertThat(String.join(" ", child.getBean(Journal.class).lines)).isEqualTo(journal);
      assertThat(worker.getBeanFactory().containsSingleton("unrelated")).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        FinalWithAdvice.class,
        Reactive.class,
        InheritedFuture.class,
        KwargsInList.class,
        DurableInTransaction.class
      })
  void aTaskThatCannotRunIsRefusedByName(Class<?> bean) {
    try (var context = new AnnotationConfigApplicationContext(Infrastructure.class, bean)) {
      assertThatThrownBy(
              () -> new TaskBeans(context, new TaskRegistry(new WireFormat(1 << 20))).register())
          .isInstanceOf(ConfigurationException.class)
          .hasMessageContaining(".run cannot be a task: ");
    }
  }

  @Test
  void anObjectWithSeveralNamesOrABrokenLazyNeighbourDoesNotStopTheStart() {
    try (var context = new AnnotationConfigApplicationContext(Wrapped.class)) {
      TaskRegistry registry = new TaskRegistry(new WireFormat(1 << 20));

      new TaskBeans(context, registry).register();

      assertThat(run(registry, "jdkProxy", "[1]", "{}")).isEqualTo("SUCCEEDED 3");
    }
  }

  @Test
  void theApplicationsOwnCallsStayAsynchronous() {
    try (var context = application(false)) {
      new TaskBeans(context, new TaskRegistry(new WireFormat(1 << 20))).register();

      assertThat(context.getBean(Mailer.class).thread().join())
          .isNotEqualTo(Thread.currentThread());
    }
  }

  private static AnnotationConfigApplicationContext application(boolean isLazy) {
    var context = new AnnotationConfigApplicationContext();
    if (isLazy) {
      context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
    }
    context.getBeanFactory().registerSingleton("singleton", new Registered());
    context.register(
        Infrastructure.class, Beans.class, Mailer.class, Orders.class, Plain.class, Scoped.class);
    context.register(Next.class, Replacing.class);
    context.refresh();
    return context;
  }

  private static String run(TaskRegistry registry, String task, String args, String kwargs) {
    Map<String, JsonNode> named = new LinkedHashMap<>();
    JSON.readTree(kwargs).forEachEntry(named::put);
    TaskMessage message =
        TaskMessage.of("id", task, JSON.readTree(args).valueStream().toList(), named);
    Outcome outcome = new ThreadExecutor(registry, TIMER).run(message, () -> false, report -> {});
    return outcome.getClass().getSimpleName().toUpperCase(Locale.ROOT)
        + " "
        + (outcome.error() == null
            ? JSON.writeValueAsString(outcome instanceof Outcome.Succeeded it ? it.result() : null)
            : outcome.error().message());
  }

  /** A transaction manager that notes how each transaction ends. */
  @SuppressWarnings("serial")
  static class Journal extends AbstractPlatformTransactionManager {
    final List<String> lines = new ArrayList<>();

    @Override
    protected Object doGetTransaction() {
      return new Object();
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {}

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
      lines.add("commit");
    }

    @Override
    protected void doRollback(DefaultTransactionStatus status) {
      lines.add("rollback");
    }
  }

  @EnableAsync
  @EnableCaching
  @EnableResilientMethods
  @EnableTransactionManagement
  static class Infrastructure {
    @Bean
    Journal journal() {
      return new Journal();
    }

    @Bean
    CacheManager caches() {
      return new ConcurrentMapCacheManager();
    }
  }

  static class Beans {
    @Bean
    Pricing pricing() {
      return (Pricing) new ProxyFactory(new FixedPricing()).getProxy();
    }

    @Bean
    Echo<Long> echo() {
      return new Echo<>();
    }

    @Bean
    @Lazy
    Hidden lazy() {
      return new Hidden() {
        @Task("lazy")
        @SuppressWarnings({"UnusedMethod", "EffectivelyPrivate"}) // the worker calls it
        public int run() {
          return 1;
        }
      };
    }

    @Bean
    @Scope("prototype")
    Hidden prototype() {
      return new Prototype();
    }

    @Bean
    FactoryBean<Hidden> factory() {
      return new FactoryBean<>() {
        @Override
        public Hidden getObject() {
          return new Product();
        }

        @Override
        public Class<?> getObjectType() {
          return Hidden.class;
        }
      };
    }

    @Bean
    @Lazy
    Runnable unrelated() {
      return () -> {};
    }
  }

  static class Wrapped {
    @Bean
    Pricing wrapper(FixedPricing target) {
      return (Pricing) new ProxyFactory(target).getProxy();
    }

    @Bean
    FixedPricing target() {
      return new FixedPricing();
    }

    @Bean
    @Lazy
    Hidden broken() {
      throw new IllegalStateException("only in production");
    }
  }

  interface Hidden {}

  static class Prototype implements Hidden {
    @Task("prototype")
    public int run() {
      return 2;
    }
  }

  @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class Scoped {
    @Task("scoped")
    public int run() {
      return 3;
    }
  }

  static class Product implements Hidden {
    @Task("factory")
    public int run() {
      return 4;
    }
  }

  static class Registered {
    @Task("singleton")
    public int run() {
      return 5;
    }
  }

  static class Mailer {
    private final String field = "SET".toLowerCase(Locale.ROOT); // no constant

    @Task("async")
    @Async
    public void send() {
      throw new IllegalStateException("no mail server");
    }

    @Task("asyncInTx")
    @Async
    @Transactional
    public void sendInTransaction() {
      throw new IllegalStateException("no mail server");
    }

    @Task("final")
    public final String field() {
      return field;
    }

    @Async
    public CompletableFuture<Thread> thread() {
      return CompletableFuture.completedFuture(Thread.currentThread());
    }
  }

  abstract static class ById<K> {
    @Task("inherited")
    public boolean known(List<K> ids) {
      return all().containsAll(ids);
    }

    abstract List<K> all();
  }

  static class Orders extends ById<Long> {
    @Override
    List<Long> all() {
      return List.of(7L);
    }
  }

  static class Echo<T> {
    @Task("declared")
    public String type(T value) {
      return Objects.requireNonNull(value).getClass().getSimpleName();
    }
  }

  public interface Pricing {
    int price(int n);
  }

  static class FixedPricing implements Pricing {
    @Override
    @Task("jdkProxy")
    public int price(int count) {
      return 3 * count;
    }
  }

  @Transactional
  static class Next implements Function<Long, Long> {
    @Override
    @Task("generic")
    public Long apply(Long number) {
      return number + 1;
    }

    @Task("notInterface")
    public int other() {
      return 5;
    }
  }

  static class Replacing {
    private final Journal journal;

    Replacing(Journal journal) {
      this.journal = journal;
    }

    @Task("replace")
    @Transactional(rollbackFor = Throwable.class)
    public int replace(TaskContext context) {
      return context.replaceWith(OTHER.with());
    }

    @Task("replaceCached")
    @Transactional
    @Cacheable(cacheNames = "values", key = "'one'")
    public Integer cached(TaskContext context) {
      return context.replaceWith(OTHER.with());
    }

    @Task("replaceRetry")
    @Retryable(delay = 1)
    public int retried(TaskContext context) {
      journal.lines.add("ran");
      return context.replaceWith(OTHER.with());
    }

    @Task("doNotRetry")
    @Retryable(delay = 1)
    @Transactional
    public int decline() {
      throw new DoNotRetry("declined");
    }

    @Task("snooze")
    @Retryable(delay = 1)
    public void snooze() {
      journal.lines.add("ran");
      throw Snooze.of(Duration.ofMinutes(1));
    }

    @Task("retryable")
    @Retryable(maxRetries = 1, delay = 1)
    public void busy() {
      journal.lines.add("ran");
      throw new IllegalStateException("busy");
    }

    @Task("replaceInside")
    public void inside(TaskContext context) {
      new TransactionTemplate(journal)
          .executeWithoutResult(status -> context.replaceWith(OTHER.with()));
    }
  }

  static class Plain {
    @Task("hiddenFuture")
    @SuppressWarnings("FutureReturnValueIgnored") // the mistake under test
    public Object future() {
      return new CompletableFuture<String>();
    }

    @Task("kwargs")
    public String collect(@Kwargs Map<String, Integer> rest, String to) {
      return to + rest;
    }

    @Task("nullable")
    public String nullable(@jakarta.annotation.Nullable String text) {
      return String.valueOf(text);
    }
  }

  static class FinalWithAdvice {
    @Task("t")
    @Transactional
    public final void run() {}
  }

  static class DurableInTransaction {
    @Durable("t")
    @Transactional
    public void run() {}
  }

  static class Reactive {
    @Task("t")
    public Flow.Publisher<String> run() {
      return new SubmissionPublisher<>();
    }
  }

  abstract static class Returns<R> {
    @Task("t")
    public abstract R run();
  }

  static class InheritedFuture extends Returns<CompletableFuture<String>> {
    @Override
    public CompletableFuture<String> run() {
      return new CompletableFuture<>();
    }
  }

  static class KwargsInList {
    @Task("t")
    public void run(@Kwargs List<String> rest) {}
  }
}
