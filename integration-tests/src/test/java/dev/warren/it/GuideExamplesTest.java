package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.ProjectFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compiles the Java of the guides. Each block becomes a class inside {@code guides/Given.txt},
 * which has the imports, and the application that the examples speak of.
 */
@Tag(Ci.IN_PROCESS)
class GuideExamplesTest {

  /** A block behind a comment belongs to {@code .ci/tutorial}. */
  private static final Pattern BLOCK = Pattern.compile("(?ms)(?<!-->\\n)^```java\\n(.*?)^```$");

  private static final Pattern DECLARATION = Pattern.compile("@|(static|public|record) ");

  @Test
  void everyExampleOfTheGuidesCompiles(@TempDir Path folder) throws IOException {
    List<String> examples = new ArrayList<>();
    try (Stream<Path> pages = Files.list(ProjectFiles.module("docs/how-to"))) {
      for (Path page : pages.filter(file -> file.toString().endsWith(".md")).sorted().toList()) {
        BLOCK
            .matcher(Files.readString(page))
            .results()
            .forEach(block -> examples.add(asClass(examples.size(), block.group(1))));
      }
    }
    String given =
        Files.readString(
            ProjectFiles.module("integration-tests/src/test/resources/guides/Given.txt"));
    Path source = folder.resolve("Given.java");
    Files.writeString(source, given.replace("// EXAMPLES", String.join("\n", examples)));
    ByteArrayOutputStream errors = new ByteArrayOutputStream();

    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, "-proc:none", "-encoding", "UTF-8", source.toString());

    assertThat(examples).hasSizeGreaterThan(40);
    assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
  }

  /** A paragraph is a declaration or statements. An ellipsis stands for any body. */
  private static String asClass(int number, String block) {
    String code =
        block
            .replaceAll("(?m)^(class .*)\\{ … }", "abstract $1{}")
            .replace("{ … }", "{ throw new Error(); }");
    StringBuilder members = new StringBuilder();
    StringBuilder statements = new StringBuilder();
    for (String paragraph : code.split("\\n\\n(?=\\S)", -1)) {
      (DECLARATION.matcher(paragraph).lookingAt() ? members : statements)
          .append(paragraph)
          .append('\n');
    }
    return "class Example%d {%n%s void statements() throws Exception {%n%s}}"
        .formatted(number, members, statements);
  }
}
