package dev.warren.payload;

import dev.warren.PayloadCodec;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.schedule.Hash;
import dev.warren.wire.codec.BlobName;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Puts each value above a threshold into a {@link BlobStore}, and sends its name instead. It
 * encodes after all other codecs, so a blob is encrypted if values are. Thread-safe.
 *
 * <p>The caller of a direct task deletes its blobs once it has the result. Workers delete every
 * other blob when it is older than {@link #keep()}, and no stored task needs it.
 */
public final class BlobCodec implements PayloadCodec {

  /** The {@link #name()}, and the header with the name of the blob. */
  public static final String NAME = "blob";

  /** The threshold if none is given: 128 KiB. */
  public static final int DEFAULT_THRESHOLD = 128 * 1024;

  /** The {@link #keep()} if none is given: 7 days. */
  public static final Duration DEFAULT_KEEP = Duration.ofDays(7);

  private static final int TRIES = 4;
  private static final long FIRST_PAUSE_MILLIS = 100;

  private final BlobStore store;
  private final int threshold;
  private final Duration keep;

  /** Creates a codec with the default threshold and age. */
  public BlobCodec(BlobStore store) {
    this(store, DEFAULT_THRESHOLD, DEFAULT_KEEP);
  }

  /**
   * Creates a codec.
   *
   * @param threshold a value with more bytes of JSON becomes a blob
   * @param keep see {@link #keep()}
   * @throws ConfigurationException if the threshold is negative, or the age below a second
   */
  public BlobCodec(BlobStore store, int threshold, Duration keep) {
    if (threshold < 0 || keep.toSeconds() < 1) {
      throw new ConfigurationException(
          "the blobs' threshold must not be negative, and keep must be at least 1s: %d, %s"
              .formatted(threshold, keep),
          null);
    }
    this.store = store;
    this.threshold = threshold;
    this.keep = keep;
  }

  /** Returns where the blobs are. */
  public BlobStore store() {
    return store;
  }

  /**
   * Returns how long a blob stays that no stored task needs, from the earliest start of its task.
   * It must exceed the longest wait of a task in a queue, in an outbox or among the dead letters.
   */
  public Duration keep() {
    return keep;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public byte[] encode(byte[] body, Map<String, String> headers, Owner owner) throws IOException {
    if (body.length <= threshold) {
      return body;
    }
    String name = BlobName.next(owner, Instant.now()).text();
    patiently(
        name,
        () -> {
          store.put(name, body);
          return null;
        });
    headers.put(NAME, name);
    headers.put(FINGERPRINT, digest(body));
    return new byte[0];
  }

  @Override
  public byte[] decode(byte[] body, Map<String, String> headers) throws IOException {
    String name = headers.getOrDefault(NAME, "");
    if (BlobName.parse(name) == null) { // it must not lead out of the store
      throw new IOException("'%s' is not the name of a blob".formatted(name));
    }
    byte[] content = patiently(name, () -> store.get(name));
    if (content == null) {
      throw new IOException(
          "blob %s is not in %s: its sender uses another store, its task has ended before, or it has expired"
              .formatted(name, store));
    }
    if (!digest(content).equals(headers.get(FINGERPRINT))) {
      throw new IOException("blob %s in %s has been changed or cut off".formatted(name, store));
    }
    return content;
  }

  private interface Access {
    byte @Nullable [] run() throws IOException;
  }

  private byte @Nullable [] patiently(String name, Access access) throws IOException {
    for (int tried = 1; ; tried++) {
      try {
        return access.run();
      } catch (IOException e) {
        if (tried == TRIES && e instanceof AccessDeniedException) {
          throw new IOException(
              "%s refuses access to blob %s; check its set-up and permissions: %s"
                  .formatted(store, name, e.getMessage()),
              e);
        }
        if (tried == TRIES) {
          throw new UnavailableException(
              "%s is unavailable for blob %s: %s".formatted(store, name, e), e);
        }
      }
      try {
        Thread.sleep(FIRST_PAUSE_MILLIS * tried * tried);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new UnavailableException("interrupted while waiting for " + store, e);
      }
    }
  }

  private static String digest(byte[] content) {
    byte[] digest = Hash.sha256().digest(content);
    return "sha256:" + Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
  }
}
