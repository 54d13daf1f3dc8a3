package dev.warren.worker.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Secret;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Stored;
import dev.warren.worker.WorkerProperties;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/** Which tasks the calls of stored methods and listeners become. */
@SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // no worker runs them
class StoredCallsTest {
  private final List<String> enqueued = new ArrayList<>();
  private final List<TaskCall<?>> calls = new ArrayList<>();
  private final List<String> queues = new ArrayList<>();

  @AutoClose
  private final AnnotationConfigApplicationContext beans = new AnnotationConfigApplicationContext();

  private void start(Class<?>... classes) {
    Object tasks =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {StoredTasks.class},
            (proxy, method, args) -> {
              if (method.getDeclaringClass() == Object.class) {
                return method.invoke(this, args);
              }
              enqueued.add(((TaskCall<?>) args[0]).task().name());
              queues.add(String.valueOf(((TaskCall<?>) args[0]).queue()));
              calls.add((TaskCall<?>) args[0]);
              return null;
            });
    beans.getBeanFactory().registerSingleton("tasks", tasks);
    beans.registerBean(WireFormat.class, () -> new WireFormat(1_000_000));
    beans.register(StoredMethodsAutoConfiguration.class);
    beans.register(classes);
    beans.refresh();
  }

  static class Orders {
    @Autowired Orders self;

    public void place() {
      self.confirm();
    }

    @Stored
    public void confirm() {}
  }

  @Test
  void aBeanThatInjectsItselfStoresEachCallOnce() {
    start(Orders.class);
    beans.getBean(Orders.class).place();
    beans.getBean(Orders.class).confirm();
    assertThat(enqueued).containsExactly("Orders.confirm", "Orders.confirm");
  }

  interface OrderEvent {}

  record Placed(long order) implements OrderEvent {}

  record Cancelled(long order) implements OrderEvent {}

  abstract static class Handler<T extends OrderEvent> {
    @Stored
    @EventListener
    public void on(T event) {}
  }

  static class Shipping extends Handler<Placed> {}

  static class Refunds extends Handler<Cancelled> {}

  @Test
  void anInheritedListenerGetsOnlyTheEventsOfItsOwnType() {
    start(Shipping.class, Refunds.class);
    beans.publishEvent(new Placed(7));
    assertThat(enqueued).containsExactly("Shipping.on.OrderEvent");
  }

  static class Accounts {
    @Stored(key = "#account", inOrder = true)
    public void book(byte[] account) {}
  }

  @Test
  void aKeyThatIsOnlyAnIdentityIsRefused() {
    start(Accounts.class);
    assertThatThrownBy(() -> beans.getBean(Accounts.class).book(new byte[1]))
        .hasMessageContaining("without toString()");
    assertThat(enqueued).isEmpty();
  }

  static class Newsletter {
    @Stored(queue = "${mail.queue}")
    public void send() {}
  }

  @Test
  void callerAndWorkerResolveAPlaceholderInTheQueue() {
    TestPropertyValues.of("mail.queue=mail").applyTo(beans);
    start(Newsletter.class);

    beans.getBean(Newsletter.class).send();

    assertThat(queues).containsExactly("mail");
    assertThat(TaskBeans.withQueues(WorkerProperties.defaults(), beans, "tasks").queues())
        .containsExactly("mail");
  }

  record Card(String holder, @Secret String number) {}

  static class Payments {
    @Stored(key = "#pin")
    public void byPin(@Secret String pin) {}

    @Stored(key = "#p0[0].number().substring(1)")
    public void byNumber(List<Card> cards) {}

    @Stored(key = "'of ' + #card")
    public void byCard(Card card) {}

    @Stored(key = "#card.holder")
    public void byHolder(Card card, @Secret String pin) {}
  }

  @Test
  void aKeyThatReadsASecretIsADigest() {
    start(Payments.class);
    Payments payments = beans.getBean(Payments.class);
    Card card = new Card("Ann", "-xyzzy");

    payments.byPin("xyzzy");
    payments.byNumber(List.of(card));
    payments.byCard(card);
    payments.byHolder(card, "xyzzy");

    List<String> keys =
        calls.stream().map(call -> String.valueOf(call.storedOptions().get("key"))).toList();
    assertThat(keys).noneMatch(key -> key.contains("xyzzy")).endsWith("Ann");
    assertThat(keys.get(0)).isEqualTo(keys.get(1)).isNotEqualTo(keys.get(2));
  }

  @Test
  void aFutureFailsOnlyIfItsCallerBlocksOnItAndThenItsTransactionCannotCommit() {
    start(Orders.class);
    StoredTasks tasks = beans.getBean(StoredTasks.class);
    TaskId<?> id = TaskId.of(UUID.randomUUID().toString());
    TransactionSynchronizationManager.initSynchronization();
    try {
      var unawaited = StoredFuture.of(id, tasks, true, Duration.ofMillis(1));
      var awaited = StoredFuture.of(id, tasks, true, Duration.ofMillis(100));

      assertThatThrownBy(() -> CompletableFuture.allOf(awaited).get(1, TimeUnit.MINUTES))
          .hasMessageContaining("still open");

      assertThat(unawaited).isNotDone();
      assertThatThrownBy(() -> TransactionSynchronizationUtils.triggerBeforeCommit(false))
          .hasMessageContaining("still open");
    } finally {
      TransactionSynchronizationUtils.triggerAfterCompletion(
          TransactionSynchronization.STATUS_ROLLED_BACK);
      TransactionSynchronizationManager.clearSynchronization();
    }
  }
}
