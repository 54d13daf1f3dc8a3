package dev.warren.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.flywaydb.core.api.MigrationVersion;
import org.junit.jupiter.api.Test;
import org.springframework.util.DigestUtils;

/**
 * A migration never changes: databases have run it, and Flyway refuses them if it differs. {@code
 * migrations.txt} lists every migration with the digest of its text.
 */
class ReleasedMigrationsTest {

  private static final Path MAIN = Path.of("src/main");
  private static final Path LIST = Path.of("src/test/resources/migrations.txt");
  private static final Pattern NAME = Pattern.compile("V([0-9_]+)__\\w+\\.(?:sql|java)");
  private static final Pattern JAVA = Pattern.compile("(implements|extends) \\w*JavaMigration");

  @Test
  void noMigrationHasChangedOrIsGone() throws IOException {
    assertThat(present())
        .as("Restore the migration, and put the change into a new one")
        .containsAll(listed());
  }

  @Test
  void everyMigrationIsListed() throws IOException {
    assertThat(listed())
        .as("Add the line of a new migration at the end of %s", LIST)
        .containsAll(present());
  }

  @Test
  void aNewMigrationHasAHigherVersionThanAllBefore() throws IOException {
    assertThat(listed().stream().map(ReleasedMigrationsTest::version).toList())
        .as("A database that has a later version refuses an earlier one")
        .isSorted();
  }

  private static MigrationVersion version(String line) {
    Matcher name = NAME.matcher(line);
    assertThat(name.find()).as("%s is named V<version>__<words>", line).isTrue();
    return MigrationVersion.fromVersion(name.group(1));
  }

  private static List<String> listed() throws IOException {
    return Files.readAllLines(LIST).stream().filter(line -> !line.startsWith("#")).toList();
  }

  private static List<String> present() throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(MAIN)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = file.getFileName().toString();
        if (name.endsWith(".sql")) {
          String text = String.join("\n", Files.readAllLines(file));
          found.add(line(text, file.getParent().getFileName() + "/" + name));
        } else if (name.endsWith(".java") && JAVA.matcher(Files.readString(file)).find()) {
          // A formatter or a moved class changes nothing that a database sees.
          found.add(
              line(Files.readString(file).replaceAll("(?m)^(package|import) .*|\\s", ""), name));
        }
      }
    }
    return found;
  }

  private static String line(String text, String name) {
    return DigestUtils.md5DigestAsHex(text.getBytes(StandardCharsets.UTF_8)) + " " + name;
  }
}
