package dev.warren.it.trace;

import dev.warren.TaskRef;
import dev.warren.worker.Durable;
import dev.warren.worker.Isolation;
import dev.warren.worker.Retry;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A worker whose application traces. */
@SpringBootApplication
public class TracedWorker {

  private static final Logger log = LoggerFactory.getLogger(TracedWorker.class);

  private final ObservationRegistry observations;

  /** With the registry of the application. */
  public TracedWorker(ObservationRegistry observations) {
    this.observations = observations;
  }

  /** Starts the worker. */
  public static void main(String[] args) {
    SpringApplication.run(TracedWorker.class, args);
  }

  /** Returns its argument. */
  @Task("traced.echo")
  public Object echo(Object value) {
    return value;
  }

  /** Fails at first. */
  @Task(value = "traced.flaky", maxRetries = 1, backoff = "10ms")
  public int flaky(TaskContext context) {
    if (context.attempt() == 1) {
      throw new IllegalStateException("once more");
    }
    return context.attempt();
  }

  /** Returns what a log line of the task has, after a span of its own. */
  @Task("traced.log")
  public Map<String, String> log() {
    return Observation.createNotStarted("inner", observations)
        .observe(() -> {
          log.info("in the task");
          return MDC.getCopyOfContextMap();
        });
  }

  /** Charges at its second try, and has a child. */
  @Durable("traced.order")
  public String order(TaskContext steps) {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    steps.step(
        "charge",
        Retry.times(2).backoff("1ms"),
        Boolean.class,
        () -> {
          if (isFirst.getAndSet(false)) {
            throw new IllegalStateException("declined");
          }
          return log().isEmpty();
        });
    steps.sleep("cool", Duration.ofMillis(1));
    return steps.apply("label", TaskRef.of("traced.echo", String.class).with("x"));
  }

  /** As above, in a child. */
  @Durable
  @Task(value = "traced.orderInChild", isolation = Isolation.PROCESS)
  public String orderInChild(TaskContext steps) {
    return order(steps);
  }

  /** As {@link #log}, in a child. */
  @Task(value = "traced.child", isolation = Isolation.PROCESS)
  public Map<String, String> child() {
    return log();
  }
}
