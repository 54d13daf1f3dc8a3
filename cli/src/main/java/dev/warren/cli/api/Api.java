package dev.warren.cli.api;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.installation.Installation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The REST API of a producer. A refusal becomes a {@link CliException} with the producer's
 * explanation. Thread-safe.
 */
public final class Api {

  private static final String BASE = "/api/v1/";
  private static final String JSON = "application/json";

  private final ApiSettings settings;
  private final Duration timeout;
  private final @Nullable PrintWriter log;

  /**
   * Creates the client.
   *
   * @param timeout the limit of one request; also how long a submission is repeated
   * @param log where to log the requests; null for nowhere
   */
  public Api(ApiSettings settings, Duration timeout, @Nullable PrintWriter log) {
    this.settings = settings;
    this.timeout = timeout;
    this.log = log;
  }

  /** An answer whose body is not read yet. */
  private record Response(int status, int retryAfterSeconds, InputStream body) {

    String text() throws IOException {
      try (body) {
        return new String(body.readAllBytes(), StandardCharsets.UTF_8);
      }
    }
  }

  /** Returns a path segment or parameter, encoded. */
  public static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Reads a resource; {@code path} begins after {@code /api/v1/}. */
  public Answer get(String path) {
    return send("GET", path);
  }

  /** Reads a resource as soon as it is final, or after {@code wait}. */
  public Answer get(String path, Duration wait) {
    return call("GET", path + "?wait=" + wait.toMillis() + "ms", timeout.plus(wait), null);
  }

  /** Sends a request without a body that may be repeated, such as a cancellation. */
  public Answer send(String method, String path) {
    return call(method, path, timeout, null);
  }

  /** Sends a request with a body that may be repeated, such as a pause. */
  public Answer send(String method, String path, Body body) {
    return call(method, path, timeout, body);
  }

  /** Sends a JSON object. Each value of the fields is JSON text. */
  public Answer send(String method, String path, Map<String, String> fields) {
    return send(method, path, Body.json(JsonText.object(fields)));
  }

  /** Reads what a command can do without. Returns a missing node if the request fails. */
  public JsonNode getOrMissing(String path) {
    try {
      return get(path).json();
    } catch (CliException e) {
      return MissingNode.getInstance();
    }
  }

  /**
   * Submits work exactly once. The request has an idempotency key. It is repeated, within the
   * timeout, while nobody knows whether the producer has accepted it.
   *
   * @param whileFull how long to repeat the request while the queue is full
   */
  public Answer submit(String path, Body body, Duration whileFull) {
    Map<String, String> headers =
        Map.of("Accept", JSON, "Idempotency-Key", UUID.randomUUID().toString());
    SubmitRetries repetition = new SubmitRetries(timeout, whileFull);
    while (true) {
      try {
        Response response = exchange("POST", path, timeout, headers, body);
        String text = response.text();
        if (!repetition.isDue(response.status(), text, response.retryAfterSeconds())) {
          return answer(response.status(), text);
        }
      } catch (IOException e) {
        if (!repetition.isDue(e)) {
          throw unavailable(e);
        }
      }
    }
  }

  /** Opens a stream of lines: events or results. The caller closes it. */
  public BufferedReader stream(String path, String accept) throws IOException {
    Response response = exchange("GET", path, timeout, Map.of("Accept", accept), null);
    if (response.status() != HttpURLConnection.HTTP_OK) {
      throw Problems.of(response.status(), response.text());
    }
    return new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
  }

  private Answer call(String method, String path, Duration limit, @Nullable Body body) {
    try {
      Response response = exchange(method, path, limit, Map.of("Accept", JSON), body);
      return answer(response.status(), response.text());
    } catch (IOException e) {
      throw unavailable(e);
    }
  }

  /** The older of the JDK's clients, because the newer one takes 0.2 s longer to start. */
  private Response exchange(
      String method, String path, Duration limit, Map<String, String> headers, @Nullable Body body)
      throws IOException {
    URI uri = URI.create(settings.url() + BASE + path);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    connection.setRequestMethod(method);
    connection.setInstanceFollowRedirects(false);
    int millis = (int) Math.min(limit.toMillis(), Integer.MAX_VALUE);
    connection.setConnectTimeout(millis);
    connection.setReadTimeout(millis);
    headers.forEach(connection::setRequestProperty);
    String credential = settings.credential();
    if (credential != null) {
      connection.setRequestProperty("Authorization", "Bearer " + credential);
    }
    try {
      if (body != null) {
        write(body, connection);
      }
      int status = connection.getResponseCode();
      note(method, uri, String.valueOf(status));
      InputStream content =
          status < 400 ? connection.getInputStream() : connection.getErrorStream();
      return new Response(
          status,
          connection.getHeaderFieldInt("Retry-After", 0),
          content == null ? InputStream.nullInputStream() : content);
    } catch (IOException e) {
      note(method, uri, e.toString());
      throw e;
    }
  }

  private static void write(Body body, HttpURLConnection connection) throws IOException {
    connection.setDoOutput(true);
    connection.setRequestProperty("Content-Type", body.contentType());
    connection.setFixedLengthStreamingMode(body.length());
    try (InputStream in = body.source().open();
        OutputStream out = connection.getOutputStream()) {
      in.transferTo(out);
    }
  }

  private void note(String method, URI uri, String outcome) {
    if (log != null) {
      log.println(method + " " + uri + ": " + outcome);
      log.flush();
    }
  }

  private static Answer answer(int status, String body) {
    if (status >= 300) {
      throw Problems.of(status, body);
    }
    try {
      return new Answer(body, JsonText.parse(body));
    } catch (JacksonException e) {
      throw new CliException(
          ExitCode.UNAVAILABLE, "this is no Warren producer: its answer is not JSON");
    }
  }

  private CliException unavailable(IOException e) {
    String cause = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    return new CliException(
        ExitCode.UNAVAILABLE,
        String.format(
            Locale.ROOT,
            "no answer from the producer at %s (%s). Start one with %s up, or set --url",
            settings.url(),
            cause,
            Installation.command()));
  }
}
