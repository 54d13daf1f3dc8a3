package dev.warren.autoconfigure;

import dev.warren.payload.BlobCodec;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.util.unit.DataSize;

/**
 * The codecs that Warren ships ({@code warren.payloads.*}). Clients and workers need the same
 * settings; an engine with the keys encrypts what reaches it in clear text.
 *
 * @param keys the keys that encrypt arguments and results, by id. Each is 32 bytes in Base64.
 *     Default: no encryption
 * @param activeKey the id of the key that encrypts; the others only decrypt. Default: the only key
 * @param encryptArrivals whether an engine that has keys encrypts the arguments from REST,
 *     schedules and Celery. Switch it off if workers without the keys run such tasks. Default: true
 * @param blobs where large values go
 */
@ConfigurationProperties("warren.payloads")
public record PayloadSettings(
    Map<String, String> keys, @Nullable String activeKey, Boolean encryptArrivals, Blobs blobs) {

  /** Sets the defaults for null values. */
  public PayloadSettings(
      @Nullable Map<String, String> keys,
      @Nullable String activeKey,
      @Nullable Boolean encryptArrivals,
      @Nullable Blobs blobs) {
    this.encryptArrivals = encryptArrivals == null || encryptArrivals;
    this.keys = keys == null ? Map.of() : Map.copyOf(keys);
    this.activeKey = activeKey;
    this.blobs = blobs == null ? new Blobs(null, null, null, null, null) : blobs;
  }

  /**
   * Where large values go.
   *
   * @param folder a folder for large values that all clients and workers share. Default: none
   * @param bucket a bucket of S3 for large values. The application needs a bean of the AWS SDK's
   *     S3Client. Default: none
   * @param prefix what goes before the name of each blob in the bucket. Default: none
   * @param threshold an argument or a result with more bytes of JSON becomes a blob. Default: 128KB
   * @param keep workers delete a blob of this age, unless a stored task needs it. It must exceed
   *     the longest wait of a task in a queue, in an outbox or among the dead letters. Default: 7d
   */
  public record Blobs(
      @Nullable String folder,
      @Nullable String bucket,
      String prefix,
      DataSize threshold,
      Duration keep) {

    /** Sets the defaults for null values. */
    public Blobs(
        @Nullable String folder,
        @Nullable String bucket,
        @Nullable String prefix,
        @Nullable DataSize threshold,
        @Nullable Duration keep) {
      this.folder = folder == null || folder.isBlank() ? null : folder;
      this.bucket = bucket == null || bucket.isBlank() ? null : bucket;
      this.prefix = prefix == null ? "" : prefix;
      this.threshold =
          threshold == null ? DataSize.ofBytes(BlobCodec.DEFAULT_THRESHOLD) : threshold;
      this.keep = keep == null ? BlobCodec.DEFAULT_KEEP : keep;
    }
  }

  /** Leaves out the keys. */
  @Override
  public String toString() {
    return "PayloadSettings[keys=%s, blobs=%s]".formatted(keys.keySet(), blobs);
  }
}
