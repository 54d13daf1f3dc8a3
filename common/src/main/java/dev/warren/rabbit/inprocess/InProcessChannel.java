package dev.warren.rabbit.inprocess;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConfirmListener;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Consumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.Return;
import com.rabbitmq.client.ReturnCallback;
import com.rabbitmq.client.ReturnListener;
import com.rabbitmq.client.ShutdownSignalException;
import com.rabbitmq.client.impl.ShutdownNotifierComponent;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.rabbit.inprocess.MessageQueue.Entry;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A channel to the {@link InProcessBroker}. Its public methods are those of {@link Channel}. A
 * {@link Refusal} closes it. As with RabbitMQ, only a method that has an answer also throws then.
 */
final class InProcessChannel extends ShutdownNotifierComponent {
  private static final Faces<Channel> FACES = new Faces<>(Channel.class, InProcessChannel.class);

  /**
   * @param consumer null for a message from {@code basic.get}
   */
  private record Held(MessageQueue queue, Entry entry, @Nullable Subscription consumer) {}

  private interface Operation<T> {
    T run() throws Refusal;
  }

  private final InProcessConnection connection;
  private final VirtualHost host;
  private final Notifier.Line deliveries;
  private final Channel face = FACES.of(this);
  private final List<ConfirmListener> confirmListeners = new CopyOnWriteArrayList<>();
  private final List<ReturnCallback> returnListeners = new CopyOnWriteArrayList<>();

  // All guarded by host.
  private final Map<String, Subscription> consumers = new LinkedHashMap<>();
  private final NavigableMap<Long, Held> held = new TreeMap<>();
  private long lastTag;
  private long nextPublish;
  private boolean hasNack;
  private int prefetch;

  InProcessChannel(InProcessConnection connection) {
    this.connection = connection;
    this.host = connection.host;
    this.deliveries = connection.callbacks.line();
  }

  Channel face() {
    return face;
  }

  public Connection getConnection() {
    return connection.face();
  }

  private <T> T ask(Operation<T> operation) throws IOException {
    synchronized (host) {
      requireOpen();
      try {
        return operation.run();
      } catch (Refusal refusal) {
        throw new IOException(null, refuse(refusal));
      }
    }
  }

  private void requireOpen() {
    if (!isOpen()) {
      throw new AlreadyClosedException(getCloseReason());
    }
  }

  // --- queues and exchanges ---------------------------------------------------------------------

  public AMQP.Queue.DeclareOk queueDeclare(
      String queue,
      boolean durable,
      boolean exclusive,
      boolean autoDelete,
      @Nullable Map<String, Object> arguments)
      throws IOException {
    String name = queue.isEmpty() ? "amq.gen-" + UUID.randomUUID() : queue;
    QueueRules rules = new QueueRules(name, durable, autoDelete, arguments);
    return ask(() -> declared(host.declare(name, rules, connection, exclusive)));
  }

  public AMQP.Queue.DeclareOk queueDeclarePassive(String queue) throws IOException {
    return ask(() -> declared(host.queue(queue, connection)));
  }

  private static AMQP.Queue.DeclareOk declared(MessageQueue queue) {
    queue.use();
    InProcessBroker.QueueView view = queue.view();
    return new AMQP.Queue.DeclareOk.Builder()
        .queue(view.name())
        .messageCount(view.ready())
        .consumerCount(view.consumers())
        .build();
  }

  public long messageCount(String queue) throws IOException {
    return queueDeclarePassive(queue).getMessageCount();
  }

  public long consumerCount(String queue) throws IOException {
    return queueDeclarePassive(queue).getConsumerCount();
  }

  public AMQP.Queue.PurgeOk queuePurge(String queue) throws IOException {
    int count = ask(() -> host.queue(queue, connection).purge());
    return new AMQP.Queue.PurgeOk.Builder().messageCount(count).build();
  }

  public AMQP.Queue.DeleteOk queueDelete(String name) throws IOException {
    return ask(() -> {
      MessageQueue queue = host.find(name, connection);
      int count = queue == null ? 0 : queue.purge();
      if (queue != null) {
        host.delete(queue);
      }
      return new AMQP.Queue.DeleteOk.Builder().messageCount(count).build();
    });
  }

  public AMQP.Exchange.DeclareOk exchangeDeclare(
      String name,
      String type,
      boolean durable,
      boolean autoDelete,
      @Nullable Map<String, Object> arguments)
      throws IOException {
    if (autoDelete || (arguments != null && !arguments.isEmpty())) {
      throw Refusal.unsupported("exchanges with arguments, or that delete themselves");
    }
    return ask(() -> {
      host.declareExchange(name, type);
      return new AMQP.Exchange.DeclareOk.Builder().build();
    });
  }

  public AMQP.Queue.BindOk queueBind(String queue, String exchange, String pattern)
      throws IOException {
    return ask(() -> {
      host.exchange(exchange).bind(host.queue(queue, connection), pattern);
      return new AMQP.Queue.BindOk.Builder().build();
    });
  }

  // --- publishing -------------------------------------------------------------------------------

  public AMQP.Confirm.SelectOk confirmSelect() throws IOException {
    ask(() -> nextPublish = Math.max(1, nextPublish));
    return new AMQP.Confirm.SelectOk.Builder().build();
  }

  public long getNextPublishSeqNo() {
    synchronized (host) {
      return nextPublish;
    }
  }

  public void addConfirmListener(ConfirmListener listener) {
    confirmListeners.add(listener);
  }

  public @Nullable ReturnListener addReturnListener(ReturnCallback listener) {
    returnListeners.add(listener);
    return null;
  }

  public void basicPublish(
      String exchange, String key, @Nullable BasicProperties properties, byte[] body) {
    basicPublish(exchange, key, false, properties, body);
  }

  public void basicPublish(
      String exchange,
      String key,
      boolean mandatory,
      @Nullable BasicProperties given,
      byte[] body) {
    BasicProperties properties = Objects.requireNonNullElseGet(given, BasicProperties::new);
    Map<String, Object> headers = properties.getHeaders();
    if (headers != null && (headers.containsKey("CC") || headers.containsKey("BCC"))) {
      throw Refusal.unsupported("routing by the headers CC and BCC");
    }
    Message message = new Message(exchange, key, properties, body.clone());
    synchronized (host) {
      requireOpen();
      if (host.refusal != null) {
        throw new ConfigurationException(host.refusal, null);
      }
      try {
        publish(message, mandatory, nextPublish == 0 ? 0 : nextPublish++);
      } catch (Refusal refusal) {
        refuse(refusal);
      }
    }
  }

  private void publish(Message message, boolean mandatory, long number) throws Refusal {
    if (message.expiration != null && !message.expiration.matches("\\d{1,18}")) {
      throw Refusal.precondition("invalid expiration '" + message.expiration + "'");
    }
    List<MessageQueue> queues = host.route(message);
    if (mandatory && queues.isEmpty()) {
      connection.reader.add(() -> giveBack(message));
    }
    boolean isTaken = true;
    for (MessageQueue queue : queues) {
      isTaken &= queue.offer(message);
    }
    hasNack |= !isTaken;
    for (ConfirmListener listener : number == 0 ? List.<ConfirmListener>of() : confirmListeners) {
      connection.reader.add(
          isTaken
              ? () -> listener.handleAck(number, false)
              : () -> listener.handleNack(number, false));
    }
  }

  private void giveBack(Message message) {
    Return returned =
        new Return(
            AMQP.NO_ROUTE,
            "NO_ROUTE",
            message.exchange,
            message.routingKey,
            message.properties(Map.of()),
            message.body);
    returnListeners.forEach(listener -> listener.handle(returned));
  }

  /** Never waits: each message is in its queues when it is published. */
  public boolean waitForConfirms(long millis) {
    synchronized (host) {
      if (!isOpen()) {
        throw getCloseReason();
      }
      boolean areAllTaken = !hasNack;
      hasNack = false;
      return areAllTaken;
    }
  }

  // --- consuming --------------------------------------------------------------------------------

  /** Applies to the consumers that are added later. */
  public void basicQos(int count) throws IOException {
    ask(() -> prefetch = count);
  }

  public String basicConsume(String queue, boolean autoAck, Consumer consumer) throws IOException {
    return basicConsume(queue, autoAck, "", consumer);
  }

  public String basicConsume(String queue, boolean autoAck, String tag, Consumer consumer)
      throws IOException {
    return basicConsume(queue, autoAck, tag, false, false, Map.of(), consumer);
  }

  public String basicConsume(
      String queue, boolean autoAck, Map<String, Object> arguments, Consumer consumer)
      throws IOException {
    return basicConsume(queue, autoAck, "", false, false, arguments, consumer);
  }

  public String basicConsume(
      String name,
      boolean autoAck,
      String wantedTag,
      boolean noLocal,
      boolean exclusive,
      Map<String, Object> arguments,
      Consumer consumer)
      throws IOException {
    String tag = wantedTag.isEmpty() ? "amq.ctag-" + UUID.randomUUID() : wantedTag;
    if (noLocal || !arguments.keySet().stream().allMatch("x-stream-offset"::equals)) {
      throw Refusal.unsupported("consumers with no-local, or with " + arguments);
    }
    return ask(() -> {
      MessageQueue queue = host.queue(name, connection);
      Subscription added = new Subscription(this, queue, tag, consumer, autoAck, prefetch);
      added.isExclusive = exclusive && !queue.rules.isQuorum; // which ignores the flag
      added.offset = queue.offsetOf(arguments.getOrDefault("x-stream-offset", "next"));
      queue.subscribe(added);
      consumers.put(tag, added);
      deliveries.add(() -> consumer.handleConsumeOk(tag));
      queue.dispatch();
      return tag;
    });
  }

  public void basicCancel(String tag) {
    synchronized (host) {
      requireOpen();
      Subscription gone = consumers.remove(tag);
      if (gone != null) {
        gone.queue.unsubscribe(gone);
        deliveries.add(() -> gone.consumer.handleCancelOk(tag));
        gone.queue.dispatch();
      }
    }
  }

  /** Tells a consumer that its queue was deleted. */
  void cancelled(Subscription gone) {
    consumers.remove(gone.tag);
    deliveries.add(() -> gone.consumer.handleCancel(gone.tag));
  }

  void deliver(Subscription to, Entry entry) {
    Envelope envelope = hold(new Held(to.queue, entry, to), to.isAutoAck);
    deliveries.add(() ->
        to.consumer.handleDelivery(
            to.tag,
            envelope,
            entry.message().properties(to.queue.headersOf(entry)),
            entry.message().body));
  }

  public @Nullable GetResponse basicGet(String name, boolean autoAck) throws IOException {
    return ask(
            () -> {
              MessageQueue queue = host.queue(name, connection);
              Entry entry = queue.get();
              return entry == null
                  ? Optional.<GetResponse>empty()
                  : Optional.of(
                      new GetResponse(
                          hold(new Held(queue, entry, null), autoAck),
                          entry.message().properties(queue.headersOf(entry)),
                          entry.message().body,
                          queue.view().ready()));
            })
        .orElse(null);
  }

  private Envelope hold(Held one, boolean autoAck) {
    lastTag++;
    if (autoAck) {
      one.queue.acknowledged(one.entry);
    } else {
      held.put(lastTag, one);
      if (one.consumer != null) {
        one.consumer.held++;
      }
    }
    Message message = one.entry.message();
    return new Envelope(lastTag, one.entry.returns() > 0, message.exchange, message.routingKey);
  }

  public void basicAck(long tag, boolean multiple) {
    settle(tag, multiple, MessageQueue::acknowledged);
  }

  public void basicNack(long tag, boolean multiple, boolean requeue) {
    settle(tag, multiple, requeue ? MessageQueue::returned : MessageQueue::rejected);
  }

  private void settle(long tag, boolean multiple, BiConsumer<MessageQueue, Entry> how) {
    synchronized (host) {
      requireOpen();
      if (multiple && tag == 0) {
        settle(held, how);
      } else if (held.containsKey(tag)) {
        settle(held.subMap(multiple ? 0 : tag, true, tag, true), how);
      } else {
        refuse(Refusal.precondition("unknown delivery tag " + tag));
      }
    }
  }

  private static void settle(Map<Long, Held> some, BiConsumer<MessageQueue, Entry> how) {
    List<Held> settled = List.copyOf(some.values());
    some.clear();
    for (Held one : settled) {
      if (one.consumer != null) {
        one.consumer.held--;
      }
      how.accept(one.queue, one.entry);
    }
    settled.forEach(one -> one.queue.dispatch());
  }

  // --- closing ----------------------------------------------------------------------------------

  public void close() {
    synchronized (host) {
      requireOpen();
      abort();
    }
  }

  public void abort() {
    AMQP.Channel.Close close =
        new AMQP.Channel.Close.Builder().replyCode(AMQP.REPLY_SUCCESS).replyText("OK").build();
    synchronized (host) {
      if (isOpen()) {
        shutDown(new ShutdownSignalException(false, true, close, face));
      }
    }
  }

  private ShutdownSignalException refuse(Refusal refusal) {
    ShutdownSignalException cause =
        new ShutdownSignalException(false, false, refusal.close(), face);
    shutDown(cause);
    return cause;
  }

  private void shutDown(ShutdownSignalException cause) {
    stopConsuming(cause);
    end();
  }

  /** The first half of closing: it gets no more messages. */
  void stopConsuming(ShutdownSignalException cause) {
    setShutdownCauseIfOpen(cause);
    for (Subscription one : consumers.values()) {
      one.queue.unsubscribe(one);
      deliveries.add(() -> one.consumer.handleShutdownSignal(one.tag, cause));
    }
  }

  /** The second half: its messages return to their queues. */
  void end() {
    settle(held, MessageQueue::returned);
    consumers.values().forEach(one -> one.queue.dispatch()); // another consumer may be active now
    consumers.clear();
    connection.forget(this);
    connection.reader.add(this::notifyListeners);
  }
}
