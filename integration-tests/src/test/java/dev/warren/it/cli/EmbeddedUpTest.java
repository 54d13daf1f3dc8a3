package dev.warren.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Warren;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.FreePort;
import dev.warren.it.kit.LocalKey;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.StackLauncher;
import dev.warren.it.kit.TaskApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./warren up --embedded} does the main job with only a JDK. */
@Tag(Ci.IN_PROCESS)
class EmbeddedUpTest {

  private static final int BOUND = 3;

  private final int port = FreePort.next();
  private final Rest rest = new Rest("http://127.0.0.1:" + port, LocalKey::header);
  private final TaskApi tasks = new TaskApi(rest);

  @Test
  void aFullQueueRefusesTasksAndTheAcceptedOnesOutliveTheProcess(@TempDir Path folder)
      throws IOException {
    Path checkout = StackLauncher.checkout(folder.resolve("a folder"));
    List<String> accepted = new ArrayList<>();
    try (StackLauncher stack = up(checkout, "--workers=0")) {
      stack.awaitLine("Warren is up");
      for (int i = 0; i < BOUND; i++) {
        accepted.add(tasks.accepted("text.word_count", "one two"));
      }

      assertThat(tasks.post("text.word_count", "too many").status()).isEqualTo(429);
      stack.kill9("producer");
    }

    try (StackLauncher stack = up(checkout, "--concurrency=3")) {
      stack.awaitLine("Warren is up");
      assertThat(accepted)
          .map(id -> tasks.awaitDone(id, Deadline.HEALED).path("result").asInt())
          .containsOnly(2);
      assertThat(tasks.run("no.such_task").path("state").asString()).isEqualTo("FAILED");
      assertThat(rest.get("/ui/").status()).isEqualTo(200);
      assertThat(rest.get("/api/v1/overview").json().path("embedded").asBoolean()).isTrue();

      stack.awaitLine("and with RabbitMQ");
      assertThat(new Rest(rest.base()).get("/api/v1/tasks").status()).isEqualTo(401);
      assertThat(stack.log()).contains("slots for tasks: 6").doesNotContain("wrn_");
      assertThat(checkout.resolve(".warren/log/producer.log")).content().doesNotContain("wrn_");
      String uri = Files.readString(checkout.resolve(".warren/broker.uri")).strip();
      assertThatThrownBy(() -> Warren.connect(uri)).hasMessageContaining("without --embedded");

      stack.sigterm();
      assertThat(stack.awaitExit()).isZero();
    }
  }

  private StackLauncher up(Path checkout, String option) {
    return StackLauncher.start(
        checkout, "--embedded", "--max-length=" + BOUND, "--http-port=" + port, option);
  }
}
