package dev.warren.it.crash;

import dev.warren.it.crash.Event.Kind;
import dev.warren.it.kit.AppProcess;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * What is broken in a cluster, in turn. A fault lasts from the first blow until all is ready again;
 * each stands in the history.
 */
final class ClusterFaults {

  /** Time for others to notice: heartbeats, the nodes' own watch over each other. */
  private static final int AWAY_SECONDS = 15;

  private static final long SIGNAL_SECONDS = 90;

  private final Deployment site;
  private final LibraryCallers callers;
  private final History history;
  private final JournalTail journal;
  private final Load load;
  private final Random random;

  ClusterFaults(
      Deployment site,
      LibraryCallers callers,
      History history,
      JournalTail journal,
      Load load,
      Random random) {
    this.site = site;
    this.callers = callers;
    this.history = history;
    this.journal = journal;
    this.load = load;
    this.random = random;
  }

  /** One thing to break. */
  record Fault(String name, Breakage breakage) {
    @Override
    public String toString() {
      return name;
    }
  }

  /** Something that breaks, and heals. */
  interface Breakage {
    void run() throws InterruptedException;
  }

  List<Fault> all() {
    return List.of(
        new Fault("node killed", this::nodeKilled),
        new Fault("worker killed", this::workerKilled),
        new Fault("node cut off", this::nodeCutOff),
        new Fault("caller killed", callers::killOne),
        new Fault("node stopped", this::nodeStopped),
        new Fault("worker stopped", this::workerStopped),
        new Fault("connections closed", this::connectionsClosed),
        new Fault("child killed", this::childKilled),
        new Fault("node frozen", this::nodeFrozen),
        new Fault("worker frozen", () -> frozen(site.workers().get(0))),
        new Fault("queue full", this::queueFull),
        new Fault("producer killed", site::killProducer),
        new Fault("queue purged", () -> site.onBroker(amqp -> amqp.purge(site.queue()))),
        new Fault("memory alarm", () -> alarm("set_vm_memory_high_watermark", "0", "0.4")),
        new Fault("caller frozen", () -> frozen(callers.first())),
        new Fault("nodes restarted in turn", this::rollingRestart),
        new Fault("disk alarm", () -> alarm("set_disk_free_limit", "1000GB", "50MB")),
        new Fault("queue deleted", () -> site.onBroker(amqp -> amqp.delete(site.queue()))),
        new Fault("reply queues deleted", this::replyQueuesDeleted),
        new Fault("all nodes killed", this::allNodesKilled));
  }

  /** Breaks it; returns how many seconds it took until all was ready again. */
  double inject(Fault fault) throws InterruptedException {
    System.out.println("[cluster] " + fault.name);
    long began = System.nanoTime();
    history.add(Kind.FAULT_BEGIN, "cluster", "", "", fault.name);
    fault.breakage.run();
    site.brokers().awaitWhole();
    site.awaitReady();
    history.add(Kind.FAULT_END, "cluster", "", "", fault.name);
    return (System.nanoTime() - began) / 1e9;
  }

  // --- nodes -------------------------------------------------------------------------------------

  private TestBroker anyNode() {
    return site.brokers().nodes().get(random.nextInt(3));
  }

  private void nodeKilled() throws InterruptedException {
    TestBroker node = anyNode();
    journal.awaitNext(Kind.BEGIN, SIGNAL_SECONDS);
    node.kill9();
    stayAway();
    node.start();
  }

  private void nodeStopped() throws InterruptedException {
    TestBroker node = anyNode();
    node.stop();
    stayAway();
    node.start();
  }

  private void nodeFrozen() throws InterruptedException {
    TestBroker node = anyNode();
    node.freeze();
    stayAway();
    node.thaw();
  }

  private void nodeCutOff() throws InterruptedException {
    int node = random.nextInt(3);
    site.brokers().partition(node);
    stayAway();
    site.brokers().heal(node);
  }

  private void rollingRestart() {
    for (TestBroker node : site.brokers().nodes()) {
      node.stop();
      node.start();
      site.brokers().awaitWhole();
    }
  }

  private void allNodesKilled() throws InterruptedException {
    journal.awaitNext(Kind.BEGIN, SIGNAL_SECONDS);
    site.brokers().nodes().forEach(TestBroker::kill9);
    site.brokers().start(site.brokers().nodes());
  }

  /** Each call reaches all nodes, so every connection is closed three times in a row. */
  private void connectionsClosed() {
    site.brokers().nodes().forEach(node -> node.ctl("close_all_connections", "a fault"));
  }

  private void alarm(String command, String on, String off) throws InterruptedException {
    TestBroker node = anyNode();
    node.ctl(command, on);
    stayAway();
    node.ctl(command, off);
  }

  // --- processes ---------------------------------------------------------------------------------

  private void workerKilled() throws InterruptedException {
    journal.awaitNext(Kind.BEGIN, SIGNAL_SECONDS);
    site.replaceWorker(WorkerProcess::kill9);
  }

  private void workerStopped() {
    site.replaceWorker(worker -> {
      worker.sigterm();
      worker.awaitExit();
    });
  }

  private void childKilled() {
    Deadline.await("a child is killed", Deadline.TASK, site::killChild);
  }

  private void frozen(AppProcess process) throws InterruptedException {
    process.sigstop();
    stayAway();
    process.sigcont();
  }

  private void queueFull() {
    List<WorkerProcess> all = site.workers();
    all.forEach(AppProcess::sigstop);
    long before = refusals();
    Deadline.await("the queue is full", Deadline.TASK, () -> refusals() > before);
    all.forEach(AppProcess::sigcont);
  }

  private long refusals() {
    return load.answers().entrySet().stream()
        .filter(answer -> answer.getKey().startsWith("429"))
        .mapToLong(answer -> answer.getValue().sum())
        .sum();
  }

  // --- queues ------------------------------------------------------------------------------------

  private void replyQueuesDeleted() {
    List<String> queues = site.queuesLike("warren.reply.");
    site.onBroker(amqp -> queues.forEach(amqp::delete));
    callers.awaitFreshResults(); // replies are lost until each has declared its queue again
  }

  private static void stayAway() throws InterruptedException {
    new CountDownLatch(1).await(AWAY_SECONDS, TimeUnit.SECONDS);
  }
}
