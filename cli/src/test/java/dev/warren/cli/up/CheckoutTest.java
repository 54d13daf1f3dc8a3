package dev.warren.cli.up;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.cli.exit.CliException;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckoutTest {

  /** A zip file has no POSIX permissions, as Windows has none. */
  @Test
  void aSystemWithoutPosixPermissionsIsRefusedWithTheRemedy(@TempDir Path place)
      throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(place.resolve("z"), Map.of("create", true))) {
      assertThatThrownBy(() -> Checkout.at(zip.getPath("/")))
          .isInstanceOf(CliException.class)
          .hasMessageContaining("docker compose up");
    }
  }
}
