package dev.warren.worker.process;

import static dev.warren.worker.outcome.Outcomes.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.process.JvmCommand;
import dev.warren.process.ProcessOrders;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Task;
import dev.warren.worker.WorkerProperties.ChildProperties;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.outcome.Outcome;
import java.io.BufferedReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.devtools.restart.Restarter;

/** The restart of spring-boot-devtools runs a main method twice, which a process's is not for. */
@Timeout(120)
@Tag("slow")
class DevtoolsTest {

  private static final int MOST_BYTES = 100_000;

  /** An application under development. */
  @SpringBootApplication
  public static class Application {
    @Task("answer")
    public String answer() {
      return Restarter.class.getSimpleName();
    }
  }

  @Test
  void aChildStartsWithDevtoolsOnTheClassPath() throws Exception {
    WireFormat wire = new WireFormat(MOST_BYTES);
    TaskRegistry registry = new TaskRegistry(wire);
    registry.register("answer", new Application(), Application.class.getMethod("answer"));
    ChildSettings settings =
        new ChildSettings(
            1, ChildProperties.defaults().withEnvironment(List.of("PATH")), MOST_BYTES);
    ProcessOrders orders =
        new ProcessOrders(Map.of(), Map.of(), List.of(Application.class.getName()));

    try (ProcessExecutor executor = new ProcessExecutor(registry, wire, settings, () -> orders)) {
      TaskMessage task = TaskMessage.of("i", "answer", List.of(), Map.of());
      Outcome outcome = executor.run(task, () -> false, progress -> {}, stuck -> {});

      assertThat(outcome.error()).isNull();
      assertThat(wire.writeItem(result(outcome)).body()).asString().isEqualTo("\"Restarter\"");
    }
  }

  @Test
  void aProcessThatAPoolOwnsStartsWithDevtoolsOnTheClassPath(@TempDir Path own) throws Exception {
    JvmCommand command =
        JvmCommand.of("dev.warren.worker.pool.PoolWorker", List.of("-XX:TieredStopAtLevel=1"));
    Process process =
        new ProcessBuilder(command.words(own.resolve("arguments")))
            .redirectErrorStream(true)
            .start();
    try {
      OutputStream input = process.getOutputStream();
      String nobody = "amqp://127.0.0.1:1";
      ProcessOrders orders =
          new ProcessOrders(
              Map.of("spring.rabbitmq.addresses", nobody),
              Map.of(),
              List.of(Application.class.getName()));
      input.write((orders.toLine() + "\n").getBytes(StandardCharsets.UTF_8));
      input.flush();

      assertThat(linesUntilReady(process.inputReader())).doesNotContain("does not start");
    } finally {
      process.destroyForcibly();
    }
  }

  private static String linesUntilReady(BufferedReader output) throws Exception {
    StringBuilder lines = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.equals(ProcessOrders.READY)) {
        return lines.toString();
      }
      lines.append(line).append('\n');
    }
    throw new AssertionError("it has ended:\n" + lines);
  }
}
