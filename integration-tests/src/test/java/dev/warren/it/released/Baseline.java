package dev.warren.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names that the user docs of the last release show. The tests write today's documented names
 * to {@code target/next-release}.
 */
public final class Baseline {
  private static final Path STORED =
      ProjectFiles.module("integration-tests/src/test/resources/released-api");
  private static final Path NEXT = ProjectFiles.module("integration-tests/target/next-release");
  private static final Pattern WORD = Pattern.compile("(new )?([\\w-]+)");

  private Baseline() {}

  /** Fails unless today's names have each line of a file, or the changelog explains its loss. */
  public static void assertAllKept(String file, Collection<String> today) throws IOException {
    Set<String> names = new TreeSet<>(today);
    Set<String> words = wordsOfDocs();
    writeNext(file, names.stream().filter(name -> isDocumented(name, words)).toList());
    assertExplained(read(file).lines().filter(name -> !names.contains(name)));
  }

  static void assertExplained(Stream<String> breaks) throws IOException {
    List<String> explained =
        read("breaks.txt").lines().filter(line -> line.matches("[^#].*")).toList();
    assertThat(breaks.filter(one -> explained.stream().noneMatch(one::contains)))
        .as("breaks; undo them, or give CHANGELOG.md an upgrade step and list them in breaks.txt")
        .isEmpty();
  }

  /** Looks for the last two parts of a name, such as a type and its method. */
  private static boolean isDocumented(String name, Set<String> words) {
    List<String> parts = List.of(name.replaceFirst("[(:].*", "").split("[.$#]| (?![A-Z])", -1));
    return words.containsAll(parts.subList(Math.max(0, parts.size() - 2), parts.size()));
  }

  private static Set<String> wordsOfDocs() throws IOException {
    Set<String> words = new HashSet<>();
    try (Stream<Path> docs = Files.walk(ProjectFiles.module("docs"))) {
      for (Path page : Stream.concat(docs, Stream.of(ProjectFiles.module("README.md"))).toList()) {
        if (page.toString().endsWith(".md") && !page.endsWith("architecture.md")) {
          WORD.matcher(Files.readString(page))
              .results()
              .forEach(word -> words.addAll(List.of(word.group(), word.group(2))));
        }
      }
    }
    return words;
  }

  static void writeNext(String file, List<String> lines) throws IOException {
    Files.write(Files.createDirectories(NEXT).resolve(file), lines);
  }

  static String read(String file) throws IOException {
    return Files.readString(STORED.resolve(file));
  }
}
