package dev.warren.producer.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import org.webjars.WebJarVersionLocator;

/** The console's files need no build, so nothing else notices a wrong import. */
class ConsoleFilesTest {

  private static final Path FILES = Path.of("src/main/resources/ui");
  private static final Pattern IMPORT = Pattern.compile("from \"([^\"]+)\"");
  private static final int MOST_BYTES = 294_000;

  @Test
  void everyImportLeadsToAFile() throws IOException {
    for (Path file : files().filter(file -> file.toString().endsWith(".js")).toList()) {
      for (MatchResult found : IMPORT.matcher(Files.readString(file)).results().toList()) {
        Path imported = file.resolveSibling(found.group(1)).normalize();
        assertThat(isThere(imported)).as("%s imports %s", file, imported).isTrue();
      }
    }
  }

  private static boolean isThere(Path file) {
    return file.startsWith(FILES.resolve("lib"))
        ? Set.of("lit-html.js", "repeat.js").contains(file.getFileName().toString())
        : Files.exists(file);
  }

  @Test
  void thePageIsSmall() throws IOException {
    long size =
        new ClassPathResource(
                "META-INF/resources/webjars/"
                    + new WebJarVersionLocator().path("lit-html", "lit-html.js"))
            .contentLength();
    for (Path file : files().toList()) {
      size += Files.size(file);
    }
    assertThat(size).isLessThan(MOST_BYTES);
  }

  private static Stream<Path> files() throws IOException {
    return Files.walk(FILES).filter(Files::isRegularFile);
  }

  /** So results, log lines and all other data of tasks can only become text. */
  @Test
  void noFileTurnsTextIntoMarkupOrStyle() throws IOException {
    for (Path file : files().toList()) {
      assertThat(file)
          .content()
          .doesNotContainPattern("(inner|outer|Adjacent|unsafe)HTML|unsafeSVG|styleMap| style=");
    }
  }
}
