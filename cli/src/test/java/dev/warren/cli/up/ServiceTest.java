package dev.warren.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.cli.output.Terminal;
import dev.warren.cli.up.StackProcess.Launch;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A process that ends by itself is started again, later each time. Uses real processes. */
class ServiceTest {

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final Log log =
      new Log(new PrintStream(bytes, true), new Terminal(false, Integer.MAX_VALUE, false));

  @Test
  void theWaitDoublesWhileItsLifeIsShort() throws InterruptedException {
    AtomicInteger starts = new AtomicInteger();
    Service service =
        new Service(
            "demo",
            () -> {
              starts.incrementAndGet();
              return StackProcess.start("demo", command("exit 3"), line -> {});
            },
            () -> false,
            "",
            log);

    service.start(0);
    for (long now = 0; starts.get() < 5; now++) {
      Objects.requireNonNull(service.process()).await(10);
      service.watch(now);
    }

    assertThat(
            bytes.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains("again")))
        .hasSize(4)
        .allMatch(line -> line.contains("with exit status 3"))
        .map(line -> line.replaceAll(".* in ", ""))
        .containsExactly("1 s", "2 s", "4 s", "8 s");
  }

  @Test
  void aProcessIsStoppedWithAllThatItStarted() throws InterruptedException {
    List<String> lines = new CopyOnWriteArrayList<>();
    StackProcess process =
        StackProcess.start(
            "demo",
            command(
                "sleep 600 & echo $!; trap 'echo bye; exit 0' TERM; echo ready; while :; do sleep 0.1; done"),
            lines::add);
    while (!lines.contains("ready")) {
      Thread.onSpinWait();
    }
    ProcessHandle child = ProcessHandle.of(Long.parseLong(lines.get(0))).orElseThrow();

    process.stop();

    assertThat(process.await(20)).isTrue();
    assertThat(process.end()).isEqualTo("with exit status 0");
    assertThat(lines).contains("bye");
    child.onExit().join();
  }

  private static Launch command(String script) {
    return new Launch(List.of("sh", "-c", script), System.getenv(), false);
  }
}
