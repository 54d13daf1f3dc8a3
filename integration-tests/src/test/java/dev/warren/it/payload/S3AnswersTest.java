package dev.warren.it.payload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.warren.PayloadCodec;
import dev.warren.PayloadCodec.UnavailableException;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.it.kit.FreePort;
import dev.warren.it.kit.TestS3;
import dev.warren.payload.BlobCodec;
import dev.warren.payload.S3BlobStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** What the store makes of a server's errors. A mock on the loopback interface gives them. */
class S3AnswersTest {

  private static final byte[] VALUE = "1234".getBytes(UTF_8);
  private static final String OPT_OUT = "aws.requestChecksumCalculation";

  private final int port = FreePort.next();
  private final AtomicInteger errorsLeft = new AtomicInteger();
  private final List<String> headersOfPuts = new CopyOnWriteArrayList<>();
  private volatile int status;
  private volatile String code = "";
  private HttpServer server;

  @BeforeAll
  static void askNoOtherHost() {
    System.setProperty("aws.disableEc2Metadata", "true");
  }

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
    System.clearProperty(OPT_OUT);
  }

  @ParameterizedTest
  @CsvSource({
    "301, PermanentRedirect, region",
    "400, AuthorizationHeaderMalformed, region",
    "401, Unauthorized, credentials"
  })
  void aWrongSetUpStopsTheStart(int status, String code, String remedy) {
    fail(status, code, Integer.MAX_VALUE);
    try (S3Client client = client().build()) {
      assertThatThrownBy(() -> store(client))
          .isInstanceOf(ConfigurationException.class)
          .hasMessageContainingAll("s3://blobs/", "Status Code: " + status, remedy);
    }
  }

  @Test
  void aClientWithoutCredentialsStopsTheStart() {
    try (S3Client client =
        client()
            .credentialsProvider(() -> {
              throw SdkClientException.create("Unable to load credentials");
            })
            .build()) {
      assertThatThrownBy(() -> store(client))
          .isInstanceOf(ConfigurationException.class)
          .hasMessageContainingAll("has no credentials", "Unable to load");
    }
  }

  @ParameterizedTest
  @CsvSource({"503, SlowDown", "500, InternalError", "429, TooManyRequests", "400, RequestTimeout"})
  void anOutageLetsTheApplicationStart(int status, String code) {
    fail(status, code, Integer.MAX_VALUE);
    try (S3Client client = client().build()) {
      assertThat(store(client)).isNotNull();
    }
  }

  @Test
  void aServerThatIsAwayLetsTheApplicationStart() {
    server.stop(0);
    try (S3Client client = client().build()) {
      assertThat(store(client)).isNotNull();
    }
  }

  @ParameterizedTest
  @CsvSource({"403, AccessDenied, false", "404, NoSuchBucket, false", "503, SlowDown, true"})
  void aTaskWaitsForAnOutageButNotForALastingRefusal(int status, String code, boolean waits)
      throws IOException {
    try (S3Client client = client().build()) {
      BlobCodec codec = new BlobCodec(store(client), 0, BlobCodec.DEFAULT_KEEP);
      Map<String, String> headers = new HashMap<>();
      byte[] body =
          codec.encode(
              VALUE, headers, new PayloadCodec.Owner(UUID.randomUUID().toString(), false, null));

      fail(status, code, 1);
      assertThat(codec.decode(body, headers)).isEqualTo(VALUE);

      fail(status, code, Integer.MAX_VALUE);
      assertThatThrownBy(() -> codec.decode(body, headers))
          .isInstanceOf(IOException.class)
          .hasMessageContainingAll("s3://blobs/", "Status Code: " + status)
          .matches(e -> e instanceof UnavailableException == waits);
    }
  }

  @Test
  void aChecksumIsSentUnlessTheClientOrTheJvmOptsOut() throws IOException {
    assertThat(checksumHeaders(client())).contains("x-amz-checksum-crc32");
    assertThat(
            checksumHeaders(
                client().requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)))
        .isEmpty();
    System.setProperty(OPT_OUT, "when_required");
    assertThat(checksumHeaders(client())).isEmpty();
  }

  private List<String> checksumHeaders(S3ClientBuilder builder) throws IOException {
    headersOfPuts.clear();
    try (S3Client client = builder.build()) {
      store(client).put("a", VALUE);
    }
    return headersOfPuts.stream().filter(name -> name.matches(".*(checksum|trailer).*")).toList();
  }

  private S3ClientBuilder client() {
    return TestS3.builder(port, TestS3.SECRET)
        .overrideConfiguration(all -> all.retryStrategy(AwsRetryStrategy.doNotRetry()));
  }

  private static S3BlobStore store(S3Client client) {
    return new S3BlobStore(client, TestS3.BUCKET, "");
  }

  private void fail(int status, String code, int times) {
    this.status = status;
    this.code = code;
    errorsLeft.set(times);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      if (errorsLeft.getAndDecrement() > 0) {
        send(
            exchange,
            status,
            "<Error><Code>%s</Code><Message>no</Message></Error>".formatted(code));
      } else if (exchange.getRequestMethod().equals("PUT")) {
        exchange
            .getRequestHeaders()
            .keySet()
            .forEach(name -> headersOfPuts.add(name.toLowerCase(Locale.ROOT)));
        exchange.sendResponseHeaders(200, -1);
      } else {
        boolean isList = exchange.getRequestURI().getQuery() != null;
        send(exchange, 200, isList ? "<ListBucketResult/>" : new String(VALUE, UTF_8));
      }
    }
  }

  private static void send(HttpExchange exchange, int status, String text) throws IOException {
    byte[] body = text.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }
}
