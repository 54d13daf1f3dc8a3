package dev.warren.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryArchiveTest {

  @Test
  void aJarOfTheSameSizeAndTimeWithOtherContentGetsAnotherFolder(@TempDir Path folder)
      throws IOException {
    Path jar = Files.writeString(folder.resolve("warren.jar"), "one");
    FileTime time = Files.getLastModifiedTime(jar);
    String first = LibraryArchive.name(List.of(jar));

    Files.setLastModifiedTime(Files.writeString(jar, "two"), time);

    assertThat(LibraryArchive.name(List.of(jar))).matches("[0-9a-f]{24}").isNotEqualTo(first);
  }
}
