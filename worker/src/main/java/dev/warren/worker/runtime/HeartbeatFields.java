package dev.warren.worker.runtime;

import dev.warren.concurrent.FailingJobs;
import dev.warren.transport.Queues;
import dev.warren.wire.TurnRule;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.control.ControlSubjects;
import dev.warren.worker.event.Events;
import dev.warren.worker.event.HostFacts;
import dev.warren.worker.event.QueueTotals.Totals;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.job.HeldTask;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.Source;
import dev.warren.worker.job.StallSigns;
import dev.warren.worker.job.WorkerQueues;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a worker reports about itself in each of its events, every 2 s. Celery's monitors read the
 * first fields; Warren's producers also read the object {@code warren}. Thread-safe.
 */
public final class HeartbeatFields {

  private static final int MOST_QUEUES = 50;
  private static final double MILLIS = 1_000;

  private final JobLifecycle lifecycle;
  private final Source source;
  private final WorkerQueues served;
  private final Events events;
  private final TaskEvents tasks;
  private final StallSigns signs;
  private final IntSupplier blocked;
  private final Queues transport;
  private final Map<String, Supplier<?>> more = new ConcurrentHashMap<>();
  private volatile boolean draining;

  HeartbeatFields(ControlSubjects subjects, IntSupplier blocked, Queues transport) {
    this.lifecycle = subjects.lifecycle();
    this.source = subjects.source();
    this.served = subjects.queues();
    this.events = subjects.events();
    this.tasks = lifecycle.events();
    this.signs = lifecycle.signs();
    this.blocked = blocked;
    this.transport = transport;
  }

  /**
   * Adds a member to the object {@code warren}, or replaces it.
   *
   * @param value returns a small object that Jackson can write, quickly and without exceptions
   */
  public void add(String member, Supplier<?> value) {
    more.put(member, value);
  }

  /** Reports that the worker takes no more tasks, because it stops. */
  void drains() {
    draining = true;
    events.heartbeat();
  }

  Map<String, Object> fields() {
    return Map.of(
        "active",
        lifecycle.slots().threads().running(),
        "processed",
        tasks.processed(),
        "warren",
        warren());
  }

  private Map<String, Object> warren() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("slots", lifecycle.slots().threads().count());
    fields.put("busy", lifecycle.slots().threads().running());
    fields.put("blocked", blocked.getAsInt());
    fields.put("overdue", lifecycle.running().all().filter(signs::isOverdue).count());
    Map<String, String> stalled = new HashMap<>(signs.jobs().stalled());
    stalled.putAll(transport.problems());
    fields.put(FailingJobs.ANNOUNCED, stalled);
    fields.put("draining", draining);

    fields.put("paused", served.paused());
    fields.put("uptime", ManagementFactory.getRuntimeMXBean().getUptime() / (long) MILLIS);
    Long resident = HostFacts.residentBytes();
    if (resident != null) {
      fields.put("rss", resident);
    }
    fields.put("eventsDropped", events.dropped());
    Duration expiry = source.delaysExpireAfter();
    if (expiry != null) {
      fields.put("delaysExpireSeconds", expiry.toSeconds() + 1);
    }
    // Workers with the same value know the same tasks, so a producer asks only one about them.
    fields.put("tasks", Integer.toHexString(lifecycle.slots().registry().names().hashCode()));
    fields.put("queues", queues());
    if (!lifecycle.slots().registry().turnRules().isEmpty()) {
      fields.put(
          TurnRule.MEMBER,
          JsonMapper.shared().valueToTree(lifecycle.slots().registry().turnRules()));
    }
    more.forEach((member, value) -> fields.put(member, value.get()));
    return fields;
  }

  private Map<String, Object> queues() {
    Map<String, Long> running =
        count(lifecycle.running().all().map(run -> run.job().held()).toList());
    Map<String, Long> held = count(lifecycle.unsettled().unsettled());
    Map<String, Long> renewed = count(source.renewed());
    Map<String, Object> queues = new LinkedHashMap<>();
    for (ConsumedQueue queue : served.all().stream().limit(MOST_QUEUES).toList()) {
      Totals totals = tasks.totals().of(queue.name());
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("weight", queue.weight());
      fields.put("running", running.getOrDefault(queue.name(), 0L));
      fields.put("held", held.getOrDefault(queue.name(), 0L));
      fields.put("renewed", renewed.getOrDefault(queue.name(), 0L));
      fields.put("finished", totals.finished());
      fields.put("handled", signs.countHandled(queue.name()));
      fields.put("seconds", totals.runTime().toMillis() / MILLIS);
      queues.put(queue.name(), fields);
    }
    return queues;
  }

  private static Map<String, Long> count(Collection<? extends HeldTask> deliveries) {
    return deliveries.stream()
        .collect(Collectors.groupingBy(HeldTask::queue, Collectors.counting()));
  }
}
