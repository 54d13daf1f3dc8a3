package dev.warren;

/**
 * How {@code imap} and {@code imapUnordered} read their input.
 *
 * @param chunkSize the most items in a message, at least 1. With the default of 1, each item is
 *     sent as soon as it is read, and short items that wait anyway travel together
 * @param bufferSize how many messages, each with {@code chunkSize} items, may be submitted before
 *     the reader has taken their results, at least 1. The input is never read further ahead.
 *     Default: {@value #DEFAULT_BUFFER}
 */
public record StreamOptions(int chunkSize, int bufferSize) {

  /** Keeps a few hundred slots busy, and takes at most a few megabytes if items are small. */
  public static final int DEFAULT_BUFFER = 1_000;

  /** Chunks of one item and the default buffer. */
  public static final StreamOptions DEFAULT = new StreamOptions(1, DEFAULT_BUFFER);

  /** Checks both values. */
  public StreamOptions {
    if (chunkSize < 1) {
      throw new IllegalArgumentException("chunkSize must be at least 1: " + chunkSize);
    }
    if (bufferSize < 1) {
      throw new IllegalArgumentException("bufferSize must be at least 1: " + bufferSize);
    }
  }

  /** Returns the defaults with another chunk size. */
  public static StreamOptions chunkSize(int chunkSize) {
    return DEFAULT.withChunkSize(chunkSize);
  }

  /** Returns the defaults with another buffer size. */
  public static StreamOptions bufferSize(int bufferSize) {
    return DEFAULT.withBufferSize(bufferSize);
  }

  /** Returns these options with another chunk size. */
  public StreamOptions withChunkSize(int items) {
    return new StreamOptions(items, bufferSize);
  }

  /** Returns these options with another buffer size. */
  public StreamOptions withBufferSize(int messages) {
    return new StreamOptions(chunkSize, messages);
  }
}
