package dev.warren.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildFolderTest {

  @Test
  void onlyItsUserCanOpenIt(@TempDir Path place) throws IOException {
    Path folder = ChildRunDirectory.createPrivate(place.resolve("1"));

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
        .isEqualTo("rwx------");
  }

  /** A zip file has no POSIX permissions, as Windows has none. */
  @Test
  void itNeedsNoPosixPermissions(@TempDir Path place) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(place.resolve("z"), Map.of("create", true))) {
      assertThat(ChildRunDirectory.createPrivate(zip.getPath("1"))).isDirectory();
    }
  }
}
