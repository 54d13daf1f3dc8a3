package dev.warren.it.kit;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.payload.BlobStore;
import dev.warren.payload.S3BlobStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.springframework.util.FileSystemUtils;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * SeaweedFS as a server of S3, on the loopback interface, with one empty bucket. The system
 * property {@code warren.test.seaweedfs} names another program.
 */
public final class TestS3 implements AutoCloseable {

  public static final String BUCKET = "blobs";
  public static final String SECRET = "warren-test-secret";

  private static final String IDENTITIES =
      """
      {"identities": [{"name": "warren", "actions": ["Admin", "Read", "Write", "List"],
        "credentials": [{"accessKey": "warren", "secretKey": "%s"}]}]}
      """
          .formatted(SECRET);

  private final int port = FreePort.next();
  private final Path base;
  private final LoggedProcess server;

  private TestS3(Path program) throws IOException {
    base = Files.createTempDirectory("warren-s3-");
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "server",
                "-dir=" + base,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=1024",
                "-volume.max=20",
                "-volume.minFreeSpace=0",
                "-filer.localSocket=" + base.resolve("filer.sock"),
                "-s3",
                "-s3.config=" + Files.writeString(base.resolve("s3.json"), IDENTITIES),
                "-s3.localSocket=" + base.resolve("s3.sock"),
                "-s3.port.iceberg=0",
                "-s3.port=" + port));
    for (String part : List.of("master", "volume", "filer")) {
      command.add("-%s.port=%d".formatted(part, FreePort.next()));
    }
    for (String part : List.of("master", "volume", "filer", "s3")) {
      command.add("-%s.port.grpc=%d".formatted(part, FreePort.next()));
    }
    server = LoggedProcess.start("seaweedfs", new ProcessBuilder(command).directory(base.toFile()));
  }

  /** Starts a server, and waits until it stores objects. */
  public static TestS3 start() {
    Path program = Path.of(System.getProperty("warren.test.seaweedfs", "/opt/seaweedfs/bin/weed"));
    if (!Files.isExecutable(program)) {
      String message =
          "NO SEAWEEDFS: %s is not installed; the tests that need it did not run"
              .formatted(program);
      System.err.println("[kit] " + message);
      Assumptions.assumeTrue("true".equals(System.getenv("CI")), message);
      throw new IllegalStateException(message);
    }
    TestS3 s3;
    try {
      s3 = new TestS3(program);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    try (S3Client client = client(s3.port, SECRET)) {
      Deadline.await("SeaweedFS stores objects", Deadline.BROKER_START, () -> s3.stores(client));
      return s3;
    } catch (RuntimeException | Error e) {
      s3.close();
      throw e;
    }
  }

  private boolean stores(S3Client client) {
    server.mustBeAlive();
    try {
      if (client.listBuckets().buckets().isEmpty()) {
        client.createBucket(request -> request.bucket(BUCKET));
      }
      BlobStore store = new S3BlobStore(client, BUCKET, "");
      store.put("ready", new byte[100_000]); // too large to be kept without a volume
      store.delete("ready");
      return true;
    } catch (SdkException | IOException | ConfigurationException e) {
      return false;
    }
  }

  public int port() {
    return port;
  }

  /** A client that is given all that the SDK would otherwise look for, so it asks no other host. */
  public static S3Client client(int port, String secret) {
    return builder(port, secret).build();
  }

  /** As {@link #client}, for further settings. */
  public static S3ClientBuilder builder(int port, String secret) {
    return S3Client.builder()
        .endpointOverride(URI.create("http://127.0.0.1:" + port))
        .region(Region.US_EAST_1)
        .defaultsMode(DefaultsMode.STANDARD)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("warren", secret)))
        .forcePathStyle(true)
        .httpClientBuilder(
            UrlConnectionHttpClient.builder()
                .proxyConfiguration(
                    ProxyConfiguration.builder()
                        .useSystemPropertyValues(false)
                        .useEnvironmentVariablesValues(false)
                        .build()));
  }

  @Override
  public void close() {
    server.destroyTree();
    FileSystemUtils.deleteRecursively(base.toFile());
  }
}
