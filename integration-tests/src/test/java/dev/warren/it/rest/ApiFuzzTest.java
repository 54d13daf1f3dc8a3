package dev.warren.it.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.Turn;
import dev.warren.it.kit.WorkerProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Whatever is sent, the producer answers as its OpenAPI document says, never with 500, and keeps
 * nothing that it refused. More requests with {@code -Dwarren.fuzz.requests=20000}, others with
 * {@code -Dwarren.fuzz.seed}; the same seed makes the same requests.
 */
class ApiFuzzTest {

  private static final int REQUESTS =
      Integer.getInteger("warren.fuzz.requests", Ci.count(600, 2_000));
  private static final long SEED = Turn.seed("warren.fuzz.seed");
  private static final String QUEUE = TestBroker.uniqueName("fuzz");
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  @AutoClose private static EmbeddedProducer producer;
  @AutoClose private static WorkerProcess worker;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Seen seen = new Seen(QUEUE);
  private final Map<String, Integer> answers = new TreeMap<>();

  @BeforeAll
  static void start() throws Exception {
    String uri = TestBroker.shared().uri();
    worker = WorkerProcess.on(uri).queue(QUEUE, 2).set("warren.worker.time-limit", "100ms").start();
    producer = Keys.open(uri).queue(QUEUE, 2).startEmbedded();
    worker.awaitReady();
    try (PlainAmqp amqp = PlainAmqp.to(uri)) {
      for (int i = 0; i < 100; i++) {
        amqp.put(
            QUEUE + ".dead",
            new BasicProperties(),
            ("no JSON " + i).getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  @Test
  void everyAnswerIsAsTheDocumentSaysAndNothingThatWasRefusedIsKept() throws Exception {
    ApiDocument document = new ApiDocument(get("/api/v1/openapi"));
    System.out.printf("Seed %d, %d requests%n", SEED, REQUESTS);
    Random seeds = new Random(SEED);
    for (int i = 0; i < REQUESTS; i++) {
      Random random = new Random(seeds.nextLong());
      check(document, i, RandomRequest.next(document, seen, Keys.ALL, random));
    }
    System.out.println("Answers: " + answers);
    assertThat(answers).containsKeys("200", "202", "400", "404", "422");
    requireAccepted("tasks");
    requireAccepted("groups");
  }

  private void check(ApiDocument document, int number, RandomRequest request) throws Exception {
    HttpResponse<InputStream> response =
        http.send(http(request, producer.address()), BodyHandlers.ofInputStream());
    String type = response.headers().firstValue("Content-Type").orElse("");
    String body = body(response.body(), type);
    answers.merge(Integer.toString(response.statusCode()), 1, Integer::sum);
    String fault = document.fault(request.operation(), response.statusCode(), type, body);
    if (fault != null) {
      fail(
          "%s is not declared, or wrong: %s%nSeed %d, request %d: %s%nAnswer: %s",
          fault, request.operation(), SEED, number, request.command(producer.address()), body);
    }
    seen.add(request.operation(), response.statusCode(), ApiDocument.read(body));
  }

  private static HttpRequest http(RandomRequest request, String address) {
    String body = request.body();
    BodyPublisher publisher =
        body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body);
    HttpRequest.Builder http =
        HttpRequest.newBuilder(URI.create(address + request.uri()))
            .timeout(TIMEOUT)
            .method(request.operation().method(), publisher);
    request.headers().forEach(http::header);
    return http.build();
  }

  /** Of events the first one: there may be others for as long as a task runs. */
  private static String body(InputStream body, String type) throws IOException {
    try (BufferedReader reader =
        new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
      if (!type.startsWith("text/event-stream")) {
        StringWriter text = new StringWriter();
        reader.transferTo(text);
        return text.toString();
      }
      return String.valueOf(reader.readLine());
    }
  }

  private void requireAccepted(String kind) throws Exception {
    String cursor = "";
    do {
      JsonNode page = ApiDocument.read(get("/api/v1/" + kind + "?limit=1000" + cursor));
      for (JsonNode row : page.path(kind)) {
        assertThat(seen.isAccepted(row)).as("accepted: %s", row).isTrue();
      }
      cursor = page.path("next").isString() ? "&cursor=" + page.path("next").asString() : "";
    } while (!cursor.isEmpty());
  }

  private String get(String path) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(producer.address() + path))
            .header("X-API-Key", Keys.ALL)
            .timeout(TIMEOUT)
            .build();
    return http.send(request, BodyHandlers.ofString()).body();
  }
}
