package dev.warren.worker.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.wire.PythonError;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.worker.PythonException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A Python caller can catch what a task in Java throws. */
class PythonNamesTest {

  private final PythonNames names =
      new PythonNames(Map.of(IllegalStateException.class.getName(), "shop.errors.Closed"));

  @Test
  void aWellKnownExceptionAndItsSubclassesHavePythonsNames() {
    assertThat(names.of(new IllegalArgumentException(), "m"))
        .isEqualTo(new PythonError("builtins", "ValueError", List.of("m")));
    assertThat(names.of(new NumberFormatException(), "m"))
        .isEqualTo(new PythonError("builtins", "ValueError", List.of("m")));
    assertThat(names.of(new TaskArgumentException("m"), "m"))
        .isEqualTo(new PythonError("builtins", "TypeError", List.of("m")));
  }

  @Test
  void aNameThatIsSetGoesBefore() {
    assertThat(names.of(new IllegalStateException(), "m"))
        .isEqualTo(new PythonError("shop.errors", "Closed", List.of("m")));
    assertThat(names.of(new RuntimeException(), "m")).isNull();
  }

  @Test
  void aPythonExceptionKeepsAllOfItsArguments() {
    Throwable thrown = new PythonException("shop.errors.SoldOut", "tea", 3, null, List.of(1));

    assertThat(names.of(thrown, "m"))
        .isEqualTo(new PythonError("shop.errors", "SoldOut", Arrays.asList("tea", 3, null, "[1]")));
  }

  @Test
  void aJavaCallerGetsTheNameInJava() {
    WireFormat wire = new WireFormat(10_000);
    Outcome outcome =
        Outcome.failed(new IllegalArgumentException("bad"))
            .inPython(new IllegalArgumentException(), names);
    ReplyMessage reply =
        new ReplyMessage("id", TaskStatus.FAILURE, null, outcome.error(), "w", 1, null, null);

    var message = wire.writeReply(reply, "id");
    TaskError read = wire.readReply(message).value().error();

    assertThat(new String(message.body(), StandardCharsets.UTF_8))
        .contains("\"exc_type\":\"ValueError\",\"exc_message\":[\"bad\"]");
    assertThat(read.type()).isEqualTo("IllegalArgumentException");
    assertThat(read.message()).isEqualTo("bad");
  }
}
