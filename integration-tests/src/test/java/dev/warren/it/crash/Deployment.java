package dev.warren.it.crash;

import com.rabbitmq.client.GetResponse;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestCluster;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.rabbit.connection.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Three brokers, a producer, two workers with threads and one with children, and a bounded quorum
 * queue; all of them to be broken.
 */
final class Deployment implements Site, AutoCloseable {

  private static final int SLOTS = 2;

  /** Queues that stay, by design: docs/explanation/architecture.md. */
  private static final Pattern STAYS =
      Pattern.compile(
          "warren\\.(intake.*|results\\..*|revoked.*|paused.*|delay\\..*|replies\\..*)");

  private final TestCluster brokers = TestCluster.own();
  private final String queue = TestBroker.uniqueName("cluster");
  private final int maxLength;
  private final ProducerProcess.Spec producerSpec;
  private final List<WorkerProcess> threads = new ArrayList<>();
  private @Nullable WorkerProcess isolated;
  private @Nullable ProducerProcess producer;

  Deployment(int maxLength) {
    this.maxLength = maxLength;
    producerSpec = ProducerProcess.on(brokers.uri()).queue(queue, maxLength).set(type(), "quorum");
  }

  private String type() {
    return "warren.queues." + queue + ".type";
  }

  /** Starts all, and waits until tasks are taken and run. */
  void start() {
    producer = producerSpec.startReady();
    threads.add(worker("thread"));
    threads.add(worker("thread"));
    isolated = worker("process");
    awaitReady();
  }

  private WorkerProcess worker(String isolation) {
    return WorkerProcess.on(brokers.uri())
        .queue(queue, maxLength)
        .set(type(), "quorum")
        .set("warren.worker.isolation", isolation)
        .concurrency(SLOTS)
        .running(CrashWorker.class)
        .start();
  }

  /** Waits until the producer takes tasks and all workers consume. */
  void awaitReady() {
    producer().awaitReady();
    workers().forEach(WorkerProcess::awaitReady);
  }

  TestCluster brokers() {
    return brokers;
  }

  ProducerProcess producer() {
    if (producer == null) {
      throw new IllegalStateException("not started");
    }
    return producer;
  }

  /** All workers, the one with children last. */
  List<WorkerProcess> workers() {
    List<WorkerProcess> all = new ArrayList<>(threads);
    if (isolated != null) {
      all.add(isolated);
    }
    return all;
  }

  /** Kills the producer, and starts it again with its data. */
  void killProducer() {
    producer().kill9();
    producer = producerSpec.startReady();
  }

  /** Ends the oldest worker in a way; another one takes its place. */
  void replaceWorker(Consumer<WorkerProcess> end) {
    WorkerProcess oldest = threads.remove(0);
    end.accept(oldest);
    oldest.close();
    threads.add(worker("thread"));
  }

  /** Kills a child of the worker that has children; false if it has none right now. */
  boolean killChild() {
    return ProcessHandle.of(workers().get(threads.size()).pid()).stream()
        .flatMap(ProcessHandle::descendants)
        .filter(one -> one.info().command().orElse("").endsWith("java"))
        .findAny()
        .map(ProcessHandle::destroyForcibly)
        .orElse(false);
  }

  @Override
  public List<String> addresses() {
    return List.of(producer().address());
  }

  @Override
  public String queue() {
    return queue;
  }

  int maxLength() {
    return maxLength;
  }

  /** Does something with a broker as any client may. */
  void onBroker(Consumer<PlainAmqp> action) {
    try (PlainAmqp amqp = PlainAmqp.to(brokers.nodes().get(0).uri())) {
      action.accept(amqp);
    }
  }

  /** Names of queues that begin like this. */
  List<String> queuesLike(String prefix) {
    return list("name").stream()
        .map(columns -> columns[0])
        .filter(name -> name.startsWith(prefix))
        .toList();
  }

  /** Waits until nothing waits in the queues; returns what still does, or stays for ever. */
  List<String> leftover() {
    List<String> left = new ArrayList<>();
    try {
      Deadline.await("the queues are empty", Deadline.HEALED, () -> messages().isEmpty());
    } catch (ConditionTimeoutException e) {
      messages().forEach(one -> left.add(withReason(one)));
    }
    list("name", "arguments", "exclusive").stream()
        .filter(columns -> !columns[0].startsWith(queue) && !STAYS.matcher(columns[0]).matches())
        .filter(columns -> !columns[1].contains("x-expires") && !columns[2].equals("true"))
        .forEach(columns -> left.add(columns[0] + " never expires"));
    return left;
  }

  private List<String> messages() {
    return list("name", "messages", "consumers").stream()
        .filter(columns -> !columns[1].equals("0"))
        .filter(columns -> !Cluster.answersTheDead(columns[0], columns[2]))
        .filter(columns -> !Cluster.keepsMessages(columns[0]))
        .map(columns -> columns[0] + ": " + columns[1])
        .toList();
  }

  private String withReason(String length) {
    String dead = Topology.dead(queue);
    if (!length.startsWith(dead)) {
      return length;
    }
    try (PlainAmqp amqp = PlainAmqp.to(brokers.nodes().get(0).uri())) {
      GetResponse first = amqp.take(dead);
      return length + (first == null ? "" : " " + first.getProps().getHeaders());
    }
  }

  private List<String[]> list(String... columns) {
    String[] command = new String[columns.length + 2];
    command[0] = "list_queues";
    command[1] = "--no-table-headers";
    System.arraycopy(columns, 0, command, 2, columns.length);
    return brokers
        .nodes()
        .get(0)
        .ctl(command)
        .lines()
        .map(line -> line.split("\t", -1))
        .filter(found -> found.length == columns.length)
        .toList();
  }

  @Override
  public void close() {
    workers().forEach(WorkerProcess::close);
    if (producer != null) {
      producer.close();
    }
    brokers.close();
  }
}
