package dev.warren.worker.plain;

import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.process.ProcessOrders;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.process.NamedMethods;
import dev.warren.worker.process.PlainChild;
import dev.warren.worker.process.Signals;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Starts a pool's process as a plain {@link Worker}, from the orders that Spring would bind.
 * Internal.
 */
public record PlainPoolWorker(ProcessOrders orders) {

  /** Starts the worker. The process ends with code 0 after SIGTERM, or after its last task. */
  public void start(List<Class<?>> classes) {
    WarrenSettings settings =
        WarrenSettings.defaults()
            .withMaxMessageBytes(Integer.parseInt(text("warren.max-message-bytes")))
            .withPublishTimeout(Duration.parse(text("warren.publish-timeout")))
            .withConfirmTimeout(Duration.parse(text("warren.confirm-timeout")));
    Warren warren =
        classes.stream().anyMatch(PlainChild::takesWarren) ? Warren.connect(uri(), settings) : null;
    Worker.Builder builder = Worker.builder(uri()).settings(settings).properties(properties());
    List<Object> objects =
        classes.stream().map(type -> PlainChild.create(type.getName(), warren)).toList();
    objects.stream().filter(PlainChild::hasTasks).forEach(builder::register);
    objects.forEach(PlainChild::initialize);
    builder.prepare(registry ->
        NamedMethods.follow(
            registry, objects, () -> warren == null ? Warren.connect(uri(), settings) : warren));
    Worker worker = builder.start();
    Runtime.getRuntime().addShutdownHook(new Thread(worker::close, "warren-worker-close"));
    Runnable exit = () -> new Thread(() -> System.exit(0), "warren-end").start();
    Signals.on("TERM", exit);
    var _ = worker.closed.thenRun(exit); // threads that a task has left must not keep it alive
  }

  private WorkerProperties properties() {
    String maxTasks = text("warren.worker.max-tasks");
    return WorkerProperties.defaults()
        .withQueue(text("warren.worker.queue"))
        .withConcurrency(Integer.parseInt(text("warren.worker.concurrency")))
        .withDrainTimeout(Duration.parse(text("warren.worker.drain-timeout")))
        .withUnknownTaskTtl(Duration.parse(text("warren.worker.unknown-task-ttl")))
        .withDeclareSchedules(false)
        .withMaxTasks(maxTasks.isEmpty() ? null : Integer.valueOf(maxTasks))
        .withInitializer(text("warren.worker.initializer"))
        .withInitializerArgs(text("warren.worker.initializer-args"));
  }

  /** Returns the cluster's URI, whose first address has the user and the virtual host. */
  private String uri() {
    String[] addresses = text("spring.rabbitmq.addresses").split(",", -1);
    addresses[0] =
        "%s://%s:%s@%s/%s"
            .formatted(
                Boolean.parseBoolean(text("spring.rabbitmq.ssl.enabled")) ? "amqps" : "amqp",
                encoded("spring.rabbitmq.username"),
                encoded("spring.rabbitmq.password"),
                addresses[0],
                encoded("spring.rabbitmq.virtual-host"));
    return String.join(",", addresses);
  }

  private String encoded(String name) {
    return URLEncoder.encode(text(name), StandardCharsets.UTF_8).replace("+", "%20");
  }

  private String text(String name) {
    return Objects.requireNonNull(orders.properties().get(name), name);
  }
}
