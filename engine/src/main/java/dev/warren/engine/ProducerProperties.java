package dev.warren.engine;

import dev.warren.QueueSettings;
import dev.warren.QueueType;
import java.time.Duration;
import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.util.unit.DataSize;

/**
 * The producer's settings ({@code warren.producer.*}). A null value gets its default here. An
 * invalid value stops the start with an error that names the property.
 *
 * @param retention how long the engine keeps a finished task, its result and its idempotency key.
 *     After that the id is unknown (404). Unfinished tasks and unresolved failures are kept. At
 *     most 366d. Default: 7d
 * @param maxFinishedBytes the size of the arguments, results, streams and traces of all finished
 *     tasks in the database. Above it, the engine removes them, those of the oldest tasks first;
 *     the tasks remain, with resultRemoved. The engine checks the size every 30 s, or less often if
 *     that takes long. Default: 10GB
 * @param maxTasks the number of unfinished tasks in the database, over all engines. Further tasks
 *     get 503 store-full. Engines count periodically, so several of them may exceed the bound for
 *     some seconds. Default: 1000000
 * @param maxWait the maximum wait that a caller may request with ?wait=. At most 10m. Default: 60s
 * @param maxWaiters how many calls may wait for a result or read events at a time. Each uses a
 *     connection and about 0.1 MB of heap, so stay well below server.tomcat.max-connections.
 *     Further calls get 503 too-many-waiters. Default: 1000
 * @param maxReads how many calls may read the database or cancel tasks at a time. Others wait for
 *     up to 2 s, then get 503 overloaded. Stay well below
 *     spring.datasource.hikari.maximum-pool-size (10 by default): the remaining connections accept
 *     tasks and record results. Default: 4
 * @param maxInflightBytes the size of all posted tasks that are being read, or that neither
 *     database nor broker has confirmed. Bounds memory while these are slow. Further posts get 503
 *     overloaded. At least warren.max-message-bytes. Default: 32MB
 * @param heartbeat the interval of comments in an event stream without events. They keep proxies
 *     from closing the stream, and show after two intervals that a client is gone. At most 1m.
 *     Default: 5s
 * @param lease without RabbitMQ, how long an instance may fail to reach the database before others
 *     take its tasks. 5s to 60m. Default: 12s
 * @param resultQueueType the type of the result queue, whose name begins with warren.results. An
 *     existing queue must have this type. Default: that of an existing queue; a new one is quorum
 *     if one of warren.queues.* is a quorum queue, otherwise classic
 */
@ConfigurationProperties("warren.producer")
public record ProducerProperties(
    Duration retention,
    DataSize maxFinishedBytes,
    Integer maxTasks,
    Duration maxWait,
    Integer maxWaiters,
    Integer maxReads,
    DataSize maxInflightBytes,
    Duration heartbeat,
    Duration lease,
    @Nullable QueueType resultQueueType) {

  static final Duration LONGEST_RETENTION = Duration.ofDays(366);
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);
  private static final Duration LONGEST_HEARTBEAT = Duration.ofMinutes(1);

  /** Fills in what was left out and checks the rest. */
  public ProducerProperties(
      @Nullable Duration retention,
      @Nullable DataSize maxFinishedBytes,
      @Nullable Integer maxTasks,
      @Nullable Duration maxWait,
      @Nullable Integer maxWaiters,
      @Nullable Integer maxReads,
      @Nullable DataSize maxInflightBytes,
      @Nullable Duration heartbeat,
      @Nullable Duration lease,
      @Nullable QueueType resultQueueType) {
    this.retention = retention == null ? Duration.ofDays(7) : retention;
    this.maxFinishedBytes = maxFinishedBytes == null ? DataSize.ofGigabytes(10) : maxFinishedBytes;
    this.maxTasks = maxTasks == null ? 1_000_000 : maxTasks;
    this.maxWait = maxWait == null ? Duration.ofSeconds(60) : maxWait;
    this.maxWaiters = maxWaiters == null ? 1000 : maxWaiters;
    this.maxReads = maxReads == null ? 4 : maxReads;
    this.maxInflightBytes = maxInflightBytes == null ? DataSize.ofMegabytes(32) : maxInflightBytes;
    this.resultQueueType = resultQueueType;
    this.heartbeat = heartbeat == null ? Duration.ofSeconds(5) : heartbeat;
    this.lease = lease == null ? Duration.ofSeconds(12) : lease;
    require(
        this.lease.toSeconds() >= 5 && this.lease.compareTo(Duration.ofHours(1)) <= 0,
        "lease",
        "be at least 5s and at most 60m",
        this.lease);
    requireUpTo(this.retention, LONGEST_RETENTION, "retention");
    require(
        this.maxFinishedBytes.toBytes() > 0,
        "max-finished-bytes",
        "be at least 1B",
        this.maxFinishedBytes);
    require(this.maxTasks > 0, "max-tasks", "be at least 1", this.maxTasks);
    requireUpTo(this.maxWait, LONGEST_WAIT, "max-wait");
    require(this.maxWaiters >= 0, "max-waiters", "not be negative", this.maxWaiters);
    require(this.maxReads > 0, "max-reads", "be at least 1", this.maxReads);
    require(
        this.maxInflightBytes.toBytes() > 0 && this.maxInflightBytes.toBytes() <= Integer.MAX_VALUE,
        "max-inflight-bytes",
        "be at least 1B and less than 2GB",
        this.maxInflightBytes);
    requireUpTo(this.heartbeat, LONGEST_HEARTBEAT, "heartbeat");
  }

  /** The type of the queue of results, beside these task queues. */
  public QueueType resultQueueTypeBeside(Collection<QueueSettings> queues) {
    if (resultQueueType != null) {
      return resultQueueType;
    }
    return queues.stream().anyMatch(queue -> queue.type() == QueueType.QUORUM)
        ? QueueType.QUORUM
        : QueueType.CLASSIC;
  }

  static void requireUpTo(Duration value, Duration longest, String property) {
    require(
        !value.isNegative() && value.toMillis() > 0 && value.compareTo(longest) <= 0,
        property,
        "be at least 1ms and at most " + text(longest),
        value);
  }

  private static String text(Duration duration) {
    return duration.toDays() > 0 ? duration.toDays() + "d" : duration.toMinutes() + "m";
  }

  /** Refuses a value, with the name of its property. */
  static void require(boolean holds, String property, String rule, @Nullable Object value) {
    if (!holds) {
      throw new IllegalArgumentException(
          "warren.producer." + property + " must " + rule + ": " + value);
    }
  }
}
