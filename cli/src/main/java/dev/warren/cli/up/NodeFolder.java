package dev.warren.cli.up;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The folder of a private node, under a path that RabbitMQ can use. RabbitMQ does not quote that
 * path, so an unusual one gets a link. It also records the path with each quorum queue, and such a
 * queue does not start under another path.
 *
 * @param path the path to give to RabbitMQ
 */
record NodeFolder(Path path, @Nullable Path placeOfLink) implements AutoCloseable {

  private static final Pattern RECORDED_PATH = Pattern.compile("(data_dir\\s*=>\\s*)\"[^\"]*\"");

  /** Of {@code data/<node>/<quorum or coordination>/<node>/<queue>/config}. */
  private static final int CONFIG_DEPTH = 6;

  /**
   * Prepares an existing folder for the start of its node, which must not run.
   *
   * @param temporary where a link may be made; its path is plain
   */
  static NodeFolder open(Path data, Path temporary) throws IOException {
    NodeFolder folder = new NodeFolder(data, null);
    if (!data.toString().matches("[A-Za-z0-9_./-]*")) {
      Path place = placeOfLink(data, temporary);
      folder = new NodeFolder(Files.createSymbolicLink(place.resolve("broker"), data), place);
    }
    folder.correctRecordedPaths(data.toRealPath());
    return folder;
  }

  /** Returns a new, private folder: the same at each start, unless another user has its name. */
  private static Path placeOfLink(Path data, Path temporary) throws IOException {
    Path place =
        temporary.resolve("warren-" + UUID.nameUUIDFromBytes(data.toString().getBytes(UTF_8)));
    try {
      if (Files.isDirectory(place, LinkOption.NOFOLLOW_LINKS)
          && Files.getOwner(place, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(data))) {
        Checkout.delete(place); // of a launcher that was killed
      }
      return Files.createDirectory(
          place,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (IOException taken) {
      return Files.createTempDirectory(temporary, "warren-");
    }
  }

  /** The recorded paths are wrong if the folder has moved, or had another link. */
  private void correctRecordedPaths(Path data) throws IOException {
    List<Path> configs;
    try (Stream<Path> files = Files.walk(data, CONFIG_DEPTH)) {
      configs =
          files
              .map(data::relativize)
              .filter(file -> file.getNameCount() == CONFIG_DEPTH)
              .filter(file -> file.startsWith("data") && file.endsWith("config"))
              .toList();
    }
    for (Path config : configs) {
      Path file = data.resolve(config);
      Path system = path.resolve(config.subpath(0, CONFIG_DEPTH - 2));
      String recorded = Files.readString(file, ISO_8859_1);
      String right = RECORDED_PATH.matcher(recorded).replaceAll("$1\"" + system + "\"");
      if (!right.equals(recorded)) {
        Path fresh = data.resolve("config.new");
        Files.deleteIfExists(fresh);
        Files.writeString(
            fresh, right, ISO_8859_1, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }

  /** Removes the link, and keeps the data. */
  @Override
  public void close() throws IOException {
    if (placeOfLink != null) {
      Checkout.delete(placeOfLink);
    }
  }
}
