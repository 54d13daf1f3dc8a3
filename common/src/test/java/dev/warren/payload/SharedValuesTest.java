package dev.warren.payload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.warren.Shared;
import dev.warren.process.JvmCommand;
import dev.warren.wire.SharedValues;
import dev.warren.wire.WireFormat;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedValuesTest {
  /** Takes far more memory than its JSON. */
  static final class Table {
    final byte[] cells;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Table(int size) {
      cells = new byte[size];
    }

    public static void main(String[] args) {
      WireFormat wire = new WireFormat(10_000);
      SharedValues values = new SharedValues(wire.payloads(), wire.mapper(), secrets -> {});
      for (int i = 0; i < 15; i++) {
        try (Shared<Integer> shared = values.share(10_000_000, true)) {
          values.value(wire.mapper().valueToTree(shared), wire.mapper().constructType(Table.class));
        }
      }
    }
  }

  @Test
  void closedSharesDoNotFillASmallHeap(@TempDir Path folder) throws Exception {
    Process child =
        new ProcessBuilder(
                JvmCommand.java(),
                "-Xmx64m",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                JvmCommand.classPath(),
                Table.class.getName())
            .start();
    try {
      assertThat(child.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(child.exitValue())
          .as(new String(child.getErrorStream().readAllBytes(), UTF_8))
          .isZero();
    } finally {
      child.destroyForcibly();
    }
  }
}
