package dev.warren.engine;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.util.unit.DataSize;

/**
 * The producer's settings for groups (also {@code warren.producer.*}). A null value gets its
 * default here. An invalid value stops the start with an error that names the property.
 *
 * @param maxGroupBytes the size of a posted group. The producer reads it as a stream, so this
 *     setting bounds the database and not the memory. Default: 256MB
 * @param maxGroupUploads how many groups may be posted at a time. Each uses a thread and about
 *     warren.max-message-bytes of heap. Further posts get 503 overloaded. Default: 4
 * @param maxGroupStreams how many streams of group results and group events may be open at a time.
 *     Each uses a connection. Further streams get 503 too-many-waiters. Default: 64
 */
@ConfigurationProperties("warren.producer")
public record GroupProperties(
    DataSize maxGroupBytes, Integer maxGroupUploads, Integer maxGroupStreams) {

  /** Fills in what was left out and checks the rest. */
  public GroupProperties(
      @Nullable DataSize maxGroupBytes,
      @Nullable Integer maxGroupUploads,
      @Nullable Integer maxGroupStreams) {
    this.maxGroupBytes = maxGroupBytes == null ? DataSize.ofMegabytes(256) : maxGroupBytes;
    this.maxGroupUploads = maxGroupUploads == null ? 4 : maxGroupUploads;
    this.maxGroupStreams = maxGroupStreams == null ? 64 : maxGroupStreams;
    ProducerProperties.require(
        this.maxGroupBytes.toBytes() > 0, "max-group-bytes", "be at least 1B", maxGroupBytes);
    ProducerProperties.require(
        this.maxGroupUploads > 0, "max-group-uploads", "be at least 1", maxGroupUploads);
    ProducerProperties.require(
        this.maxGroupStreams >= 0, "max-group-streams", "not be negative", maxGroupStreams);
  }
}
