package dev.warren.payload;

import dev.warren.WarrenException.ConfigurationException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.AccessMode;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps each blob as a file in a folder that all callers and workers share. Thread-safe. */
public final class FolderBlobStore implements BlobStore {

  /** The JDK copies each piece that it reads or writes to memory outside the heap. */
  private static final int PIECE = 1 << 20;

  private static final boolean SYNCS_FOLDERS = !System.getProperty("os.name").startsWith("Windows");

  private final Path folder;

  /**
   * Uses a folder. Does not create it, because a missing folder may be a missing mount.
   *
   * @throws ConfigurationException if it is no folder that this process can write to
   */
  public FolderBlobStore(Path folder) {
    this.folder = folder.toAbsolutePath();
    if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
      throw new ConfigurationException(
          "the blobs' %s does not exist, or this process cannot write to it; create or mount it"
              .formatted(this),
          null);
    }
  }

  /** Nobody knows a name before this returns, so nobody reads half a file. */
  @Override
  public void put(String name, byte[] content) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(folder.resolve(name).toFile(), "rw")) {
      for (long at = 0; at < content.length; at += PIECE) {
        file.write(content, (int) at, (int) Math.min(PIECE, content.length - at));
      }
      file.setLength(content.length);
      file.getFD().sync();
    }
    if (SYNCS_FOLDERS) {
      boolean wasInterrupted = Thread.interrupted(); // an interrupt would close the channel
      try (FileChannel entries = FileChannel.open(folder)) {
        entries.force(true);
      } finally {
        if (wasInterrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    Path path = folder.resolve(name);
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      byte[] content = new byte[Math.toIntExact(file.length())];
      for (long at = 0; at < content.length; at += PIECE) {
        file.readFully(content, (int) at, (int) Math.min(PIECE, content.length - at));
      }
      return content;
    } catch (FileNotFoundException e) {
      if (Files.notExists(path) && Files.isDirectory(folder)) {
        return null;
      }
      path.getFileSystem().provider().checkAccess(path, AccessMode.READ); // tells a refusal apart
      throw e;
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(folder.resolve(name));
  }

  @Override
  public void list(Consumer<String> names) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      files.forEach(file -> names.accept(file.getFileName().toString()));
    } catch (DirectoryIteratorException e) {
      throw new IOException(e);
    }
  }

  @Override
  public String toString() {
    return "folder " + folder;
  }
}
