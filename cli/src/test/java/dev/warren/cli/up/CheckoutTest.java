package dev.warren.cli.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.installation.Installation;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckoutTest {

  /** A zip file has no POSIX permissions, as Windows has none. */
  @Test
  void aSystemWithoutPosixPermissionsIsRefusedWithTheRemedy(@TempDir Path place)
      throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(place.resolve("z"), Map.of("create", true))) {
      assertThatThrownBy(() -> Checkout.at(new Installation(zip.getPath("/"), true), Map.of()))
          .isInstanceOf(CliException.class)
          .hasMessageContaining("docker compose up");
    }
  }

  @Test
  void anArchiveKeepsItsDataInTheHomeOfItsUser(@TempDir Path home) {
    Installation archive = new Installation(Path.of("/opt/warren"), false);

    Checkout.at(archive, Map.of("HOME", home.toString())).write("note", "kept");

    assertThat(Checkout.at(archive, Map.of("HOME", home.toString())).read("note", ""))
        .isEqualTo("kept");
    assertThat(home.resolve(".local/share/warren/note")).exists();
  }

  @Test
  void aFolderThatJavaOrH2CannotUseIsRefusedWithTheRemedy(@TempDir Path folder) {
    for (String name : new String[] {"a:b", "a;b", "a!"}) {
      Checkout checkout = Checkout.at(new Installation(folder.resolve(name), true), Map.of());

      assertThatThrownBy(checkout::requireUsableName).hasMessageContaining(Installation.DATA);
    }
  }

  @Test
  void aFolderWithOtherFilesIsNotTakenForTheData(@TempDir Path folder) throws IOException {
    Files.createDirectory(folder.resolve("run"));

    assertThatThrownBy(() ->
            Checkout.at(
                new Installation(Path.of("/opt/warren"), false),
                Map.of(Installation.DATA, folder.toString())))
        .hasMessageContaining("holds other files");
  }
}
