package dev.warren.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A commit that counts as released. It has a folder of its name in {@code released-api}, with
 * copies of what it offered. The tests write today's copies to {@code target/next-release}.
 */
public record Release(String commit) {

  private static final Path STORED =
      ProjectFiles.module("integration-tests/src/test/resources/released-api");
  private static final Path NEXT = ProjectFiles.module("integration-tests/target/next-release");

  static List<Release> all() throws IOException {
    try (Stream<Path> folders = Files.list(STORED)) {
      return folders.sorted().map(folder -> new Release(folder.getFileName().toString())).toList();
    }
  }

  /** Fails unless today's names have each name that a release has in this file, a line each. */
  public static void assertAllKept(String file, Collection<String> today) throws IOException {
    Set<String> names = new TreeSet<>(today);
    writeForTheNext(file, String.join("\n", names) + "\n");
    for (Release release : all()) {
      assertThat(release.read(file).lines().filter(name -> !names.contains(name)))
          .as(
              "gone from %s of %s; add and deprecate, but never remove or rename",
              file, release.commit)
          .isEmpty();
    }
  }

  static void writeForTheNext(String file, String text) throws IOException {
    Files.writeString(Files.createDirectories(NEXT).resolve(file), text);
  }

  String read(String file) {
    try {
      return Files.readString(STORED.resolve(commit).resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean has(String file) {
    return Files.exists(STORED.resolve(commit).resolve(file));
  }
}
