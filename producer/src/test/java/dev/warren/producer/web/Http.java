package dev.warren.producer.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Speaks HTTP to a running producer: as a client does, and as no client should. */
public final class Http {

  private static final Duration TIMEOUT =
      Duration.ofMinutes(1); // the first OpenAPI document is slow
  private static final JsonMapper JSON = JsonMapper.shared();

  private final HttpClient client = HttpClient.newHttpClient();
  private final int port;

  public Http(int port) {
    this.port = port;
  }

  /** An answer; {@code json} is null if there is no body. */
  public record Answer(int status, java.net.http.HttpHeaders headers, JsonNode json) {

    public String header(String name) {
      return headers.firstValue(name).orElse("");
    }

    public Answer isProblem(int expected, String type) {
      assertThat(status).as("status of %s", json).isEqualTo(expected);
      assertThat(header("Content-Type")).startsWith("application/problem+json");
      assertThat(json.path("type").asString()).isEqualTo("urn:warren:problem:" + type);
      assertThat(json.path("status").asInt()).isEqualTo(expected);
      assertThat(json.path("title").asString()).isNotEmpty();
      assertThat(json.toString()).doesNotContain("Exception", "java.", "org.", "\\tat ");
      return this;
    }
  }

  public HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(TIMEOUT);
  }

  public Answer send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<byte[]> response =
        client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    return new Answer(response.statusCode(), response.headers(), JSON.readTree(response.body()));
  }

  public Answer get(String path) throws IOException, InterruptedException {
    return send(request(path));
  }

  Answer post(String json) throws IOException, InterruptedException {
    return send(posting(json));
  }

  HttpRequest.Builder posting(String json) {
    return request("/api/v1/tasks")
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(json));
  }

  /** Writes bytes to the port, and reads all that comes until the server closes. */
  public String raw(String request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
