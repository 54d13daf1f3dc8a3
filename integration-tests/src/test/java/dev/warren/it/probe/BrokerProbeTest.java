package dev.warren.it.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.kit.CommandLine;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.test.WarrenProbe;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.plain.Worker;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Its worker is one without Spring's application context. */
class BrokerProbeTest extends ProbeContract {

  private final String uri = TestBroker.shared().newVirtualHost();

  @AutoClose private final EmbeddedProducer producer = ProducerProcess.on(uri).startEmbedded();

  @Override
  WarrenProbe.Builder choose(WarrenProbe.Builder builder) {
    return builder.onBroker(uri);
  }

  @Override
  void limit(String name, int concurrent) {
    assertThat(
            producer
                .rest()
                .put("/api/v1/limits/" + name, "{\"concurrent\":" + concurrent + "}")
                .status())
        .isIn(200, 201);
  }

  /** Its program ends once a task has run through it. */
  public static final class WithoutSpring {

    @Task(value = "plain.twice", timeLimit = "30s")
    public int twice(int number, TaskContext context) {
      return number == 0
          ? context.replaceWith(TaskRef.of("plain.twice", Integer.class).with(21))
          : 2 * number;
    }

    @SuppressWarnings("try") // the worker only has to run
    public static void main(String[] args) throws InterruptedException {
      try (Worker worker =
              Worker.builder(args[0]).queue("plain").register(new WithoutSpring()).start();
          Warren warren = Warren.connect(args[0])) {
        System.out.println(
            "result " + warren.pool("plain").apply(TaskRef.of("plain.twice", Integer.class), 0));
      }
    }
  }

  @Test
  void aWorkerRunsWithNoSpringOnItsClassPath() {
    String path =
        Stream.of(
                System.getProperty(
                        "surefire.test.class.path", System.getProperty("java.class.path"))
                    .split(File.pathSeparator))
            .filter(entry ->
                entry.matches(
                    ".*(test-classes|(common|worker)/target/[^/]*|(amqp-client|jackson-(core|databind|annotations)|slf4j-api)-[^/]*jar)"))
            .collect(Collectors.joining(File.pathSeparator));

    String output =
        CommandLine.output(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                path,
                WithoutSpring.class.getName(),
                uri),
            Map.of());

    assertThat(path).doesNotContain("springframework");
    assertThat(output).contains("result 42");
  }
}
