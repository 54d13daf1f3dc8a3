package dev.warren.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildClassPathTest {

  @TempDir private Path folder;

  @Test
  void aJarWithOtherCodeButTheSameSizeAndTimeGetsItsOwnCache() throws Exception {
    Path jar = Files.writeString(folder.resolve("app.jar"), "one");
    FileTime built = Files.getLastModifiedTime(jar);
    String first = ChildClassPath.name(jar);

    Files.setLastModifiedTime(Files.writeString(jar, "two"), built);

    assertThat(ChildClassPath.name(jar)).isNotEqualTo(first);
  }

  @Test
  void noMachineCodeGoesIntoACacheOrComesFromIt() throws Exception {
    Path cache = Files.createFile(folder.resolve("classes.aot"));

    assertThat(ChildClassPath.making(cache)).contains("-XX:-AOTAdapterCaching");
    assertThat(new ChildClassPath("app.jar", cache).sharing()).contains("-XX:-AOTAdapterCaching");
  }
}
