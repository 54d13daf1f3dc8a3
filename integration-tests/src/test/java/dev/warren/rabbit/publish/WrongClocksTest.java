package dev.warren.rabbit.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestBroker;
import dev.warren.rabbit.Broker;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.runtime.WorkerRuntime;
import dev.warren.worker.telemetry.WorkerTelemetry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The clock of a worker's machine is wrong; the tasks' times count by the broker's. */
class WrongClocksTest {

  private static final TaskRef<String> ECHO = TaskRef.of("echo", String.class);

  private final TestBroker testBroker = TestBroker.shared();
  private final String queue = TestBroker.uniqueName("clocks");
  private final WireFormat wire = new WireFormat(1_000_000);
  private Broker broker;
  private WorkerRuntime worker;

  /** Runs in the worker. */
  public static final class Tasks {
    public String echo(String text) {
      return text;
    }
  }

  @AfterEach
  void stop() {
    worker.stop();
    broker.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 1})
  void aTaskNeitherExpiresNorWaitsByTheClockOfAWorkerThatIsHoursAhead(int hours) throws Exception {
    start(Clock.offset(Clock.systemUTC(), Duration.ofHours(hours)));
    try (Warren warren = Warren.connect(testBroker.uri())) {
      Instant now = Instant.now();

      assertThat(
              warren
                  .pool(queue)
                  .applyAsync(ECHO.with("in time").expiresAt(now.plus(Duration.ofMinutes(30))))
                  .get(Deadline.TASK))
          .isEqualTo("in time");
      assertThat(
              warren
                  .pool(queue)
                  .applyAsync(ECHO.with("due").notBefore(now.plusSeconds(2)))
                  .get(Deadline.TASK))
          .isEqualTo("due");
    }
  }

  private void start(Clock machine) throws Exception {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setUsername(TestBroker.USER);
    factory.setPassword(TestBroker.PASSWORD);
    broker =
        new Broker(
            factory,
            List.of(new Address("127.0.0.1", testBroker.port())),
            WarrenSettings.defaults(),
            "wrong-clock",
            machine);
    assertThat(broker.start()).isNull();
    Clock clock = broker.clock();
    Deadline.await(
        "the broker has told its time",
        Deadline.TASK,
        () -> Duration.between(Instant.now(), clock.instant()).abs().toMinutes() < 1);
    TaskRegistry registry = new TaskRegistry(wire);
    registry.register("echo", new Tasks(), Tasks.class.getMethod("echo", String.class));
    worker =
        new WorkerRuntime(
            broker,
            wire,
            registry,
            properties(),
            timer -> new ThreadExecutor(registry, timer),
            WorkerTelemetry.NONE,
            WarrenTelemetry.NONE);
    worker.start();
  }

  private WorkerProperties properties() {
    return WorkerProperties.defaults().withConcurrency(1).withQueue(queue);
  }
}
