package dev.warren;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;

/**
 * Warren's settings, for plain Java and for Spring ({@code warren.*}). A null value gets its
 * default here. An invalid value throws an {@link IllegalArgumentException} that names the
 * property.
 *
 * <p>Begin with {@link #defaults()} and change single values with the {@code with…} methods.
 *
 * @param defaultQueue the queue for tasks that name no queue. Default: tasks
 * @param queues the task queues that this application knows, by name; always includes the default
 *     queue. Default: only the default queue, used with any arguments
 * @param publishTimeout how long the library retries to publish a task while the broker is
 *     unavailable or its confirm was lost. Also how long a submission waits for room under
 *     maxPending. The REST API does not wait: it answers 503 at once. Default: 30s
 * @param confirmTimeout how long one publish waits for the publisher confirm before its outcome
 *     counts as unknown. It restarts with each confirm of an earlier message to the same queue.
 *     Default: 10s
 * @param maxPending how many unfinished tasks one Warren may have, which bounds the client's
 *     memory. Default: 100000
 * @param maxMessageBytes largest body of a task or a reply, in bytes. Keep it at or below the
 *     broker's max_message_size (16 MiB from RabbitMQ 4.0 on). Default: 1048576 (1 MiB)
 * @param coalesceReplies whether Warren's workers may send several replies to this client in one
 *     message, if the replies are ready together. Default: true
 * @param callTimeout how long the blocking calls of a pool, such as apply and map, wait for their
 *     result. Default: no limit, as in Python
 * @param events what this client reports to monitors of Celery
 * @param streams whether the broker has streams, which keep cancellations and pauses for workers
 *     that are not connected. Set it to false in all programs if the broker has none. Default: true
 * @param intake the queue through which stored tasks reach the engine. Each store in a virtual host
 *     needs its own, such as warren.intake.billing, in its engines and its clients. Default:
 *     warren.intake
 */
@ConfigurationProperties("warren")
public record WarrenSettings(
    String defaultQueue,
    Map<String, QueueSettings> queues,
    Duration publishTimeout,
    Duration confirmTimeout,
    Integer maxPending,
    Integer maxMessageBytes,
    Boolean coalesceReplies,
    @Nullable Duration callTimeout,
    Events events,
    Boolean streams,
    String intake) {

  /**
   * What a client reports to monitors of Celery.
   *
   * @param sent whether the client sends Celery's event task-sent, with the arguments, for each
   *     task. Monitors, and engines that observe tasks, then show tasks that no worker has taken
   *     yet. The client needs the permission to write to the exchange celeryev. Default: false
   */
  public record Events(Boolean sent) {

    /** Sets the default for a null value. */
    public Events(@Nullable Boolean sent) {
      this.sent = sent != null && sent;
    }
  }

  /** A queue name may have 255 bytes. The longest suffix of a companion queue takes 6 of them. */
  private static final int LONGEST_QUEUE_NAME = 255 - 6;

  /** Sets defaults for null values and checks the others. */
  @ConstructorBinding
  public WarrenSettings(
      @Nullable String defaultQueue,
      @Nullable Map<String, QueueSettings> queues,
      @Nullable Duration publishTimeout,
      @Nullable Duration confirmTimeout,
      @Nullable Integer maxPending,
      @Nullable Integer maxMessageBytes,
      @Nullable Boolean coalesceReplies,
      @Nullable Duration callTimeout,
      @Nullable Events events,
      @Nullable Boolean streams,
      @Nullable String intake) {
    this.defaultQueue = queueName("warren.default-queue", defaultQueue, "tasks");
    this.queues = known(queues, this.defaultQueue);
    this.publishTimeout = positive("warren.publish-timeout", publishTimeout, 30);
    this.confirmTimeout = positive("warren.confirm-timeout", confirmTimeout, 10);
    this.maxPending = atLeast("warren.max-pending", maxPending, 1, 100_000);
    this.maxMessageBytes = atLeast("warren.max-message-bytes", maxMessageBytes, 1024, 1024 * 1024);
    this.coalesceReplies = coalesceReplies == null || coalesceReplies;
    this.callTimeout = callTimeout == null ? null : positive("warren.call-timeout", callTimeout, 0);
    this.events = events == null ? new Events(null) : events;
    this.streams = streams == null || streams;
    this.intake = queueName("warren.intake", intake, DEFAULT_INTAKE);
  }

  /** Returns settings with all defaults. */
  public static WarrenSettings defaults() {
    return new WarrenSettings(null, null, null, null, null, null, null, null, null, null, null);
  }

  /**
   * Returns these settings with another default queue. The former one stays known if it has
   * settings.
   */
  public WarrenSettings withDefaultQueue(String name) {
    return with(draft -> {
      draft.queues.remove(defaultQueue, QueueSettings.AS_IT_IS);
      draft.defaultQueue = name;
    });
  }

  /** Returns these settings with another queue, or with other settings for a known queue. */
  public WarrenSettings withQueue(String name, QueueSettings settings) {
    return with(draft -> draft.queues.put(name, settings));
  }

  /** Returns these settings with another publish timeout. */
  public WarrenSettings withPublishTimeout(Duration timeout) {
    return with(draft -> draft.publishTimeout = timeout);
  }

  /** Returns these settings with another {@link #confirmTimeout()}. */
  public WarrenSettings withConfirmTimeout(Duration value) {
    return with(draft -> draft.confirmTimeout = value);
  }

  /** Returns these settings with another {@link #maxPending()}. */
  public WarrenSettings withMaxPending(int value) {
    return with(draft -> draft.maxPending = value);
  }

  /** Returns these settings with another {@link #maxMessageBytes()}. */
  public WarrenSettings withMaxMessageBytes(int value) {
    return with(draft -> draft.maxMessageBytes = value);
  }

  /** Returns these settings with coalesced replies switched on or off. */
  public WarrenSettings withCoalescedReplies(boolean coalesced) {
    return with(draft -> draft.coalesceReplies = coalesced);
  }

  /** Returns these settings with a limit for the blocking calls of a pool. */
  public WarrenSettings withCallTimeout(Duration timeout) {
    return with(draft -> draft.callTimeout = timeout);
  }

  /** Returns these settings with an event for each task that is sent, or without. */
  public WarrenSettings withSentEvents(boolean sent) {
    return with(draft -> draft.events = new Events(sent));
  }

  /** Returns these settings for a broker with or without {@link #streams()}. */
  public WarrenSettings withStreams(boolean value) {
    return with(draft -> draft.streams = value);
  }

  /** Returns these settings with another {@link #intake()}. */
  public WarrenSettings withIntake(String queue) {
    return with(draft -> draft.intake = queue);
  }

  private WarrenSettings with(Consumer<Draft> change) {
    Draft draft = new Draft();
    change.accept(draft);
    return new WarrenSettings(
        draft.defaultQueue,
        draft.queues,
        draft.publishTimeout,
        draft.confirmTimeout,
        draft.maxPending,
        draft.maxMessageBytes,
        draft.coalesceReplies,
        draft.callTimeout,
        draft.events,
        draft.streams,
        draft.intake);
  }

  /** A copy of these settings that one value is changed in. */
  private final class Draft {
    String defaultQueue = defaultQueue();
    Map<String, QueueSettings> queues = new LinkedHashMap<>(queues());
    Duration publishTimeout = publishTimeout();
    Duration confirmTimeout = confirmTimeout();
    Integer maxPending = maxPending();
    Integer maxMessageBytes = maxMessageBytes();
    Boolean coalesceReplies = coalesceReplies();
    @Nullable Duration callTimeout = callTimeout();
    Events events = events();
    Boolean streams = streams();
    String intake = intake();
  }

  /** Returns the settings of a queue. A queue that is not configured is used with any arguments. */
  public QueueSettings queue(String name) {
    return queues.getOrDefault(name, QueueSettings.AS_IT_IS);
  }

  private static Map<String, QueueSettings> known(
      @Nullable Map<String, QueueSettings> given, String defaultQueue) {
    Map<String, QueueSettings> all = new LinkedHashMap<>();
    all.put(defaultQueue, QueueSettings.AS_IT_IS);
    if (given != null) {
      given.forEach((name, settings) -> {
        if (settings.expiry() != null) {
          throw new IllegalArgumentException(
              "warren.queues." + name + ".expiry: a task queue must not expire; remove it");
        }
        all.put(queueName("warren.queues." + name, name, name), settings);
      });
    }
    return Collections.unmodifiableMap(all);
  }

  private static String queueName(String property, @Nullable String value, String otherwise) {
    String name = value == null ? otherwise : value;
    requireQueueName(property, name);
    return name;
  }

  /**
   * Checks that a name is valid for a queue of tasks or items.
   *
   * @param what the property or subject that the error message names
   * @throws IllegalArgumentException if the name is invalid; the message gives the reason
   */
  public static void requireQueueName(String what, String name) {
    if (name.isBlank() || name.getBytes(StandardCharsets.UTF_8).length > LONGEST_QUEUE_NAME) {
      throw new IllegalArgumentException(
          what + ": a queue's name has 1 to " + LONGEST_QUEUE_NAME + " bytes: '" + name + "'");
    }
    if (name.startsWith("amq.") || name.matches(".*\\.(due|dead|delay|held)")) {
      throw new IllegalArgumentException(
          what
              + ": '"
              + name
              + "' cannot name a queue: amq.* belongs to the broker, *.due, *.dead, *.delay and *.held"
              + " to the queues beside another");
    }
  }

  private static Duration positive(String property, @Nullable Duration value, int defaultSeconds) {
    Duration duration = value == null ? Duration.ofSeconds(defaultSeconds) : value;
    if (duration.isNegative() || duration.isZero()) {
      throw new IllegalArgumentException(property + " must be longer than 0: " + duration);
    }
    return duration;
  }

  private static int atLeast(String property, @Nullable Integer value, int least, int otherwise) {
    int number = value == null ? otherwise : value;
    if (number < least) {
      throw new IllegalArgumentException(property + " must be at least " + least + ": " + number);
    }
    return number;
  }

  /** The default of {@link #intake()}. */
  public static final String DEFAULT_INTAKE = "warren.intake";
}
