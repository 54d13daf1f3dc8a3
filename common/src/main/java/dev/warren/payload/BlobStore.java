package dev.warren.payload;

import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps large values where all callers and workers reach them. A name has only ASCII letters,
 * digits and dashes. An {@link IOException} means that the store is unavailable for now, and an
 * {@link java.nio.file.AccessDeniedException} that it refuses until someone repairs its set-up.
 * Error messages name the store by its {@code toString()}. Implementations must be thread-safe.
 */
public interface BlobStore {

  /** Stores a blob. When this returns, the blob is durable, and every process can read it. */
  void put(String name, byte[] content) throws IOException;

  /** Returns a blob; null if the store has none of that name. */
  byte @Nullable [] get(String name) throws IOException;

  /** Deletes a blob, if it exists. */
  void delete(String name) throws IOException;

  /** Passes each name to a consumer, which may delete blobs meanwhile. */
  void list(Consumer<String> names) throws IOException;
}
