package dev.warren.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeFolderTest {

  private static final String SYSTEM = "data/n@localhost/quorum/n@localhost";

  /** An excerpt of what RabbitMQ 3.10 writes. */
  private static final String CONFIG =
      """
      #{friendly_name => "queue 'tasks.delay' in vhost '/'",
        system_config =>
            #{data_dir =>
                  "%1$s",
              name => quorum_queues,
              wal_data_dir =>
                  "%1$s",
              wal_write_strategy => default}}.
      """;

  @TempDir private Path temporary;
  @TempDir private Path home;

  @Test
  void anUnusualFolderHasTheSamePlainNameAtEachStartAlsoAfterAKill() throws IOException {
    Path data = Files.createDirectory(home.resolve("my data"));
    Files.writeString(data.resolve("kept"), "");
    Path first = NodeFolder.open(data, temporary).path();

    try (NodeFolder second = NodeFolder.open(data, temporary)) {
      assertThat(second.path()).isEqualTo(first).startsWithRaw(temporary);
      assertThat(second.path().resolve("kept")).exists();
    }

    assertThat(temporary).isEmptyDirectory();
    assertThat(data.resolve("kept")).exists();
  }

  @Test
  void aNameThatSomethingElseHasIsLeftAlone() throws IOException {
    Path data = Files.createDirectory(home.resolve("my data"));
    NodeFolder first = NodeFolder.open(data, temporary);
    first.close();
    Path taken = Files.createSymbolicLink(first.path().getParent(), home);

    try (NodeFolder second = NodeFolder.open(data, temporary)) {
      assertThat(second.path().getParent()).isNotEqualTo(taken);
      assertThat(second.path().toRealPath()).isEqualTo(data.toRealPath());
    }

    assertThat(taken).isSymbolicLink();
  }

  @ParameterizedTest
  @ValueSource(strings = {"my data", "moved"})
  void queuesThatHaveRecordedAnotherPathGetThePresentOne(String name) throws IOException {
    Path data = home.resolve(name);
    Path config = Files.createDirectories(data.resolve(SYSTEM + "/2F_TAS")).resolve("config");
    Files.writeString(config, CONFIG.formatted("/tmp/warren-1580029893/broker/" + SYSTEM));

    try (NodeFolder folder = NodeFolder.open(data, temporary)) {
      assertThat(config).hasContent(CONFIG.formatted(folder.path().resolve(SYSTEM)));
    }
  }
}
