package dev.warren.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.FreePort;
import dev.warren.it.kit.LocalKey;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.StackLauncher;
import dev.warren.it.kit.TaskApi;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./warren up} keeps a stack alive, and leaves nothing behind. */
@Tag(Ci.SLOW)
class UpTest {

  private final int port = FreePort.next();

  @Test
  void aStackSurvivesTheLossOfItsPartsStopsCompletelyAndStartsAgainElsewhere(@TempDir Path folder)
      throws IOException {
    Path checkout = StackLauncher.checkout(folder.resolve("a folder with späces"));
    try (StackLauncher stack =
        StackLauncher.start(checkout, "--workers=1", "--http-port=" + port)) {
      stack.awaitLine("Warren is up");
      assertThat(stack.log())
          .containsSubsequence("broker is ready", "producer is starting", "worker-1 is starting");
      assertThat(stack.log()).doesNotContain(" INFO ", "WARN", "[warning]");
      assertThat(checkout.resolve(".warren/log/producer.log")).content().doesNotContain(" WARN ");
      assertThat(checkout.resolve(".warren/log/worker-1.log")).content().contains(" INFO ");
      TaskApi tasks = new TaskApi(new Rest("http://127.0.0.1:" + port, LocalKey::header));
      assertThat(result(tasks, "one two")).isEqualTo(2);

      StackLauncher second = StackLauncher.start(checkout, "--http-port=" + FreePort.next());
      assertThat(second.awaitExit()).isEqualTo(1);
      assertThat(second.log())
          .contains("already up from this checkout (launcher: pid " + stack.pid());

      stack.awaitLine("warren-demo-worker.jar starts faster from now on");
      stack.kill9("worker-1");
      stack.awaitLine("worker-1 is ready", 2);
      assertThat(result(tasks, "one two three")).isEqualTo(3);
      assertThat(processes(checkout))
          .as("the new worker has mapped the archive of its classes")
          .anyMatch(process -> memoryMap(process).contains("code/worker/classes-"));

      stack.kill9("broker");
      stack.awaitLine("broker is ready", 2);
      assertThat(result(tasks, "one two three four")).isEqualTo(4);

      List<ProcessHandle> all = processes(checkout);
      stack.sigterm();
      assertThat(stack.awaitExit()).isZero();
      assertThat(all).hasSizeGreaterThanOrEqualTo(4).noneMatch(ProcessHandle::isAlive);
    }

    Path moved = Files.move(checkout, folder.resolve("it's moved"));
    try (StackLauncher stack = StackLauncher.start(moved, "--workers=1", "--http-port=" + port)) {
      stack.awaitLine("Warren is up");
      assertThat(
              result(new TaskApi(new Rest("http://127.0.0.1:" + port, LocalKey::header)), "again"))
          .isOne();
      assertThat(stack.log()).as("quorum queues run").doesNotContain("noproc", "INTERNAL_ERROR");
    }
  }

  @Test
  void nothingOutlivesALauncherThatIsKilled(@TempDir Path folder) throws IOException {
    Path checkout = StackLauncher.checkout(folder);
    try (StackLauncher stack =
        StackLauncher.start(checkout, "--workers=1", "--http-port=" + port)) {
      stack.awaitLine("Warren is up");
      List<ProcessHandle> all = processes(checkout);

      stack.kill9();

      Deadline.await(
          "all processes have ended",
          Deadline.APP_STOP,
          () -> all.stream().noneMatch(ProcessHandle::isAlive));
    }
  }

  private static String memoryMap(ProcessHandle process) {
    return contentOf(new File("/proc/" + process.pid() + "/maps"), StandardCharsets.ISO_8859_1);
  }

  private static int result(TaskApi tasks, String text) {
    String id =
        Deadline.awaitValue( // the producer may still be connecting to the broker
            "a task is accepted",
            Deadline.HEALED,
            () -> {
              Rest.Answer answer = tasks.post("text.word_count", text);
              return answer.status() == 202 ? TaskApi.id(answer) : null;
            });
    return tasks.awaitDone(id, Deadline.HEALED).path("result").asInt();
  }

  private static List<ProcessHandle> processes(Path checkout) throws IOException {
    String noted = Files.readString(checkout.resolve(".warren/processes")).strip();
    return Arrays.stream(noted.split(" "))
        .map(entry -> Long.parseLong(entry.substring(0, entry.indexOf('@'))))
        .flatMap(pid -> ProcessHandle.of(pid).stream())
        .toList();
  }
}
