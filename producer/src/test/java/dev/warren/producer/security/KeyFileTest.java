package dev.warren.producer.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFileTest {
  @Test
  void theKeyLastsWhileOnlyItsOwnerCanReadIt(@TempDir Path folder) throws IOException {
    KeyFile file = new KeyFile(folder.resolve("warren/api.key"));
    String key = file.readOrCreate();

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.path())))
        .isEqualTo("rw-------");
    assertThat(keys(file).callerWith(key)).isPresent();

    Files.setPosixFilePermissions(file.path(), PosixFilePermissions.fromString("rw-r--r--"));
    assertThatIOException().isThrownBy(file::readOrCreate).withMessageContaining("other users");
    assertThat(keys(file).callerWith(key)).isEmpty();
    assertThat(keys(file).isEmpty()).as("no keys would mean that localhost is trusted").isFalse();
  }

  private static ApiKeys keys(KeyFile file) {
    return ApiKeys.of(new SecuritySettings(Map.of(), null, null, null), false, file);
  }
}
