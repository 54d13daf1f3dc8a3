package dev.warren.payload;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.codec.Causes;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ServiceClientConfiguration;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Keeps each blob as an object in a bucket of S3, or of a server with its API. Needs {@code
 * software.amazon.awssdk:s3}, and the permissions to get, put, delete and list. Thread-safe.
 */
public final class S3BlobStore implements BlobStore {

  private static final Logger log = LoggerFactory.getLogger(S3BlobStore.class);
  private static final int FIRST_REDIRECT = 300;
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int FIRST_SERVER_ERROR = 500;

  /** The redirect to a new bucket, a timeout, and a conflict with another request. */
  private static final Set<Integer> PASSING = Set.of(307, 408, 409);

  private final S3Client client;
  private final String bucket;
  private final String prefix;
  private final boolean sendsChecksums;

  /**
   * Uses a bucket, and checks it with one request. If the server does not answer, this only logs a
   * warning, so that the application starts.
   *
   * @param client with its endpoint, region, credentials and timeouts; the caller closes it
   * @param prefix goes before each name, such as {@code "warren/"}; may be empty
   * @throws ConfigurationException if the bucket does not exist, the client has no credentials, or
   *     the server refuses the request
   */
  public S3BlobStore(S3Client client, String bucket, String prefix) {
    this.client = client;
    this.bucket = bucket;
    this.prefix = prefix;
    this.sendsChecksums =
        setting(all -> all.requestChecksumCalculation() != RequestChecksumCalculation.WHEN_REQUIRED)
            .orElse(true);
    try {
      client.listObjectsV2(request -> request.bucket(bucket).prefix(prefix).maxKeys(1));
    } catch (SdkException e) {
      if (e instanceof S3Exception answer && isRefusal(answer)) {
        throw new ConfigurationException(remedy(answer), e);
      }
      if (!(e instanceof S3Exception)) {
        requireCredentials();
      }
      log.warn(
          "The blobs' {} is unavailable; large values wait or fail until it is back: {}",
          this,
          e.toString());
    }
  }

  private String remedy(S3Exception refusal) {
    return switch (refusal.statusCode()) {
      case NOT_FOUND -> "the blobs' bucket '%s' does not exist; create it".formatted(bucket);
      case UNAUTHORIZED, FORBIDDEN ->
          "the server refuses to list the blobs' %s; check the credentials and their permissions: %s"
              .formatted(this, refusal.getMessage());
      default ->
          "the server refuses to list the blobs' %s; check the client's region, endpoint and credentials: %s"
              .formatted(this, refusal.getMessage());
    };
  }

  /** The SDK reports missing credentials with the same exception as a server that is away. */
  private void requireCredentials() {
    try {
      setting(S3ServiceClientConfiguration::credentialsProvider)
          .ifPresent(provider -> provider.resolveIdentity().join());
    } catch (SdkException | CompletionException e) {
      if (Causes.of(e).stream().noneMatch(IOException.class::isInstance)) {
        throw new ConfigurationException(
            "the client for the blobs' %s has no credentials; give it some: %s"
                .formatted(this, e.getMessage()),
            e);
      }
    }
  }

  private <T> Optional<T> setting(Function<S3ServiceClientConfiguration, T> which) {
    try {
      return Optional.ofNullable(client.serviceClientConfiguration()).map(which);
    } catch (UnsupportedOperationException | LinkageError e) { // a wrapper, or an older SDK
      return Optional.empty();
    }
  }

  /** Whether the same request would get the same answer later. */
  private static boolean isRefusal(S3Exception answer) {
    String code = answer.awsErrorDetails() == null ? null : answer.awsErrorDetails().errorCode();
    return answer.statusCode() >= FIRST_REDIRECT
        && answer.statusCode() < FIRST_SERVER_ERROR
        && !PASSING.contains(answer.statusCode())
        && !answer.isThrottlingException()
        && !"RequestTimeout".equals(code);
  }

  private static IOException failure(SdkException e) {
    if (e instanceof S3Exception answer && isRefusal(answer)) {
      IOException refusal = new AccessDeniedException(null, null, e.getMessage());
      refusal.initCause(e);
      return refusal;
    }
    return new IOException(e.getMessage(), e);
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    String checksum = sendsChecksums ? checksum(content) : null;
    try {
      // RequestBody.fromBytes would copy the content.
      client.putObject(
          request -> request.bucket(bucket).key(prefix + name).checksumCRC32(checksum),
          RequestBody.fromContentProvider(
              () -> new ByteArrayInputStream(content), content.length, "application/octet-stream"));
    } catch (SdkException e) {
      throw failure(e);
    }
  }

  /** Without this header the SDK sends its checksum in a trailer, which some servers misread. */
  private static String checksum(byte[] content) {
    CRC32 crc = new CRC32();
    crc.update(content);
    return Base64.getEncoder()
        .encodeToString(ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array());
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    try (ResponseInputStream<GetObjectResponse> object =
        client.getObject(request -> request.bucket(bucket).key(prefix + name))) {
      Long length = object.response().contentLength();
      if (length == null) {
        return object.readAllBytes();
      }
      byte[] content = new byte[Math.toIntExact(length)];
      new DataInputStream(object).readFully(content);
      return content;
    } catch (NoSuchKeyException e) {
      return null;
    } catch (SdkException e) {
      throw failure(e);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      client.deleteObject(request -> request.bucket(bucket).key(prefix + name));
    } catch (SdkException e) {
      throw failure(e);
    }
  }

  @Override
  public void list(Consumer<String> names) throws IOException {
    try {
      client
          .listObjectsV2Paginator(request -> request.bucket(bucket).prefix(prefix))
          .contents()
          .forEach(object -> names.accept(object.key().substring(prefix.length())));
    } catch (SdkException e) {
      throw failure(e);
    }
  }

  @Override
  public String toString() {
    return "bucket s3://" + bucket + "/" + prefix;
  }
}
