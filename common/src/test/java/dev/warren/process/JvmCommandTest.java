package dev.warren.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.WarrenException;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JvmCommandTest {

  private static final List<String> OWN =
      List.of("-Xmx1g", "-XX:AOTCache=classes.aot", "-Xlog:aot*=off", "-Dname=value");

  @Test
  void aProcessReadsClassesFromTheSameArchive() {
    assertThat(JvmCommand.classArchive(OWN, List.of("-XX:+UseSerialGC")))
        .containsExactly("-XX:AOTCache=classes.aot", "-Xlog:aot*=off");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:SharedArchiveFile=other.jsa", "-XX:AOTMode=off", "-Xshare:off"})
  void butNotIfItsOwnOptionsSayOtherwise(String option) {
    assertThat(JvmCommand.classArchive(OWN, List.of(option))).isEmpty();
  }

  @Test
  void theClassPathOfALaunchersOwnLoaderComesFirst(@TempDir Path application) throws Exception {
    URL[] entries = {
      application.toUri().toURL(),
      JvmCommand.class.getProtectionDomain().getCodeSource().getLocation(),
      WarrenException.class.getProtectionDomain().getCodeSource().getLocation()
    };
    try (URLClassLoader launcher =
        new URLClassLoader(entries, ClassLoader.getPlatformClassLoader())) {
      assertThat(launcher.loadClass(JvmCommand.class.getName()).getMethod("classPath").invoke(null))
          .asString()
          .startsWith(application + File.pathSeparator);
    }
  }

  @Test
  void theArgumentFileHasTheCharsetInWhichTheLauncherReadsIt(@TempDir Path folder)
      throws Exception {
    Path file = folder.resolve("arguments");
    String own = System.setProperty("sun.jnu.encoding", "ISO-8859-1");
    try {
      JvmCommand.of("Main", List.of(), "Zo\u00eb").words(file);
    } finally {
      System.setProperty("sun.jnu.encoding", own);
    }

    assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).endsWith("\"Zo\u00eb\"");
  }
}
