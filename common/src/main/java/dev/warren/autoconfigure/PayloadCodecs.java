package dev.warren.autoconfigure;

import dev.warren.PayloadCodec;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.payload.AesGcmCodec;
import dev.warren.payload.BlobCodec;
import dev.warren.payload.BlobStore;
import dev.warren.payload.FolderBlobStore;
import dev.warren.payload.S3BlobStore;
import dev.warren.wire.Payloads;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ClassUtils;
import software.amazon.awssdk.services.s3.S3Client;

/** Collects the codecs of an application: its beans, then encryption, then the blob store. */
final class PayloadCodecs {

  private static final String S3_CLIENT = "software.amazon.awssdk.services.s3.S3Client";

  private PayloadCodecs() {}

  /**
   * @throws ConfigurationException if a setting is wrong; it names the setting
   */
  static void addTo(Payloads payloads, PayloadSettings settings, ListableBeanFactory beans) {
    beans.getBeanProvider(PayloadCodec.class).orderedStream().forEach(payloads::add);
    if (!settings.keys().isEmpty() || settings.activeKey() != null) {
      named("warren.payloads.keys", () -> payloads.add(encryption(settings)));
    }
    if (!settings.encryptArrivals()) {
      payloads.leaveArrivalsClear();
    }
    BlobStore own = beans.getBeanProvider(BlobStore.class).getIfAvailable();
    named("warren.payloads.blobs", () -> addBlobs(payloads, settings.blobs(), own, beans));
  }

  private static void named(String property, Runnable step) {
    try {
      step.run();
    } catch (ConfigurationException e) {
      throw new ConfigurationException(property + ": " + e.getMessage(), e.getCause());
    }
  }

  private static AesGcmCodec encryption(PayloadSettings settings) {
    String active = settings.activeKey();
    if (active == null && settings.keys().size() > 1) {
      throw new ConfigurationException(
          "there are several keys; set warren.payloads.active-key to the id of the one that encrypts",
          null);
    }
    return new AesGcmCodec(
        active == null ? settings.keys().keySet().iterator().next() : active, settings.keys());
  }

  private static void addBlobs(
      Payloads payloads,
      PayloadSettings.Blobs blobs,
      @Nullable BlobStore own,
      ListableBeanFactory beans) {
    if (Stream.of(own, blobs.folder(), blobs.bucket()).filter(Objects::nonNull).count() > 1) {
      throw new ConfigurationException(
          "choose one of a folder, a bucket, and a bean of BlobStore", null);
    }
    BlobStore store = own;
    if (blobs.folder() != null) {
      store = new FolderBlobStore(Path.of(blobs.folder()));
    } else if (blobs.bucket() != null) {
      if (!ClassUtils.isPresent(S3_CLIENT, PayloadCodecs.class.getClassLoader())) {
        throw new ConfigurationException(
            "a bucket needs the dependency software.amazon.awssdk:s3; add it", null);
      }
      store = S3.store(blobs.bucket(), blobs.prefix(), beans);
    }
    if (store != null) {
      int threshold = (int) Math.max(-1, Math.min(Integer.MAX_VALUE, blobs.threshold().toBytes()));
      payloads.add(new BlobCodec(store, threshold, blobs.keep()));
    }
  }

  /** Only loaded if the SDK is there. */
  private static final class S3 {
    static BlobStore store(String bucket, String prefix, ListableBeanFactory beans) {
      S3Client client = beans.getBeanProvider(S3Client.class).getIfUnique();
      if (client == null) {
        throw new ConfigurationException(
            "a bucket needs exactly one bean of S3Client; declare it, or a bean of BlobStore",
            null);
      }
      return new S3BlobStore(client, bucket, prefix);
    }
  }
}
