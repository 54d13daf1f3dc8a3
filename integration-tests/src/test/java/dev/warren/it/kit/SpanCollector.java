package dev.warren.it.kit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Receives the spans of all processes, as OpenTelemetry's collector does over HTTP. */
public final class SpanCollector implements AutoCloseable {

  /** The libraries that a worker needs to trace. */
  static final Pattern LIBRARIES =
      Pattern.compile(
          "(opentelemetry|micrometer-tracing|context-propagation|spring-boot-opentelemetry"
              + "|spring-boot-micrometer-(tracing|observation)).*[.]jar");

  private final HttpServer server;
  private final List<Span> spans = new CopyOnWriteArrayList<>();

  /**
   * A span. Ids are hexadecimal digits.
   *
   * @param kind OpenTelemetry's number: 2 for a server, 4 for a producer, 5 for a consumer
   * @param links the ids of linked spans
   * @param began in nanoseconds since 1970
   */
  public record Span(
      String trace,
      String id,
      String parent,
      String name,
      long kind,
      List<String> links,
      Map<String, String> attributes,
      long began) {

    private static Span of(Protobuf span) {
      Map<String, String> attributes = new HashMap<>();
      for (Protobuf one : span.messages(9)) {
        attributes.put(one.text(1), one.messages(2).get(0).text(1));
      }
      return new Span(
          hex(span, 1),
          hex(span, 2),
          hex(span, 4),
          span.text(5),
          span.number(6),
          span.messages(13).stream().map(link -> hex(link, 2)).toList(),
          attributes,
          span.number(7));
    }

    private static String hex(Protobuf message, int field) {
      return HexFormat.of().formatHex(message.bytes(field));
    }
  }

  /** Listens on a free port. */
  public SpanCollector() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/v1/traces", this::receive);
    server.start();
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      for (Protobuf resource : new Protobuf(exchange.getRequestBody().readAllBytes()).messages(1)) {
        for (Protobuf scope : resource.messages(2)) {
          scope.messages(2).forEach(span -> spans.add(Span.of(span)));
        }
      }
      exchange.sendResponseHeaders(200, -1);
    }
  }

  /** Where processes send their spans. */
  public String endpoint() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/v1/traces";
  }

  /** The settings with which an application traces everything, and sends it here at once. */
  public Map<String, String> settings() {
    return Map.of(
        "management.opentelemetry.enabled",
        "true",
        "management.opentelemetry.tracing.export.otlp.endpoint",
        endpoint(),
        "management.opentelemetry.tracing.export.schedule-delay",
        "50ms",
        "management.tracing.sampling.probability",
        "1");
  }

  /** Waits for so many spans, and sorts them by their start: they arrive in any order. */
  public List<Span> await(int count, String what, Predicate<Span> condition) {
    return Deadline.awaitValue(
        count + " spans: " + what,
        Deadline.TASK,
        () -> {
          List<Span> found =
              spans.stream().filter(condition).sorted(Comparator.comparing(Span::began)).toList();
          return found.size() >= count ? found : null;
        });
  }

  /** Waits for the span with a name in a trace. */
  public Span await(String trace, String name) {
    return await(1, name, span -> span.trace().equals(trace) && span.name().equals(name)).get(0);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
