package dev.warren.wire;

import dev.warren.wire.celery.CustomHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides which headers of a call tell its caller from others. Any header may name a tenant, so all
 * count but two kinds: those of a trace, and those that the call names in {@link #IGNORED}. A
 * trace's baggage counts, because it often has the tenant.
 */
public final class ContextHeaders {

  /** The header that names, separated by commas, the entries of the context that do not count. */
  public static final String IGNORED = "context-ignored";

  /** How the headers of the logging context begin, those of principal and locale, and any other. */
  public static final List<String> PREFIXES = List.of("context-mdc-", "context-", "");

  /** W3C, Zipkin, Jaeger, OpenTracing, AWS, Google, Datadog, Sentry, and Micrometer's MDC. */
  private static final Pattern TRACING =
      Pattern.compile(
          "(?i)traceparent|tracestate|b3|x-b3-.*|uber-trace-id|ot-tracer-.*|x-amzn-trace-id"
              + "|x-cloud-trace-context|x-datadog-.*|sentry-trace"
              + "|context-mdc-(trace|span)_?id");

  /** What a message that is sent again, as for a retry, keeps of its earlier delivery. */
  public static final Set<String> OF_A_COPY =
      Set.of("was-message-id", "was-x-death", "was-x-delivery-count");

  private ContextHeaders() {}

  /** Returns the value of {@link #IGNORED}; empty if there is none. */
  public static String ignoredBy(JsonNode headers) {
    return headers.path(IGNORED).asString("");
  }

  /**
   * Returns a copy of the headers that count.
   *
   * @param ignored as in {@link #IGNORED}
   */
  public static JsonNode counted(JsonNode headers, String ignored) {
    JsonNode copy = headers.deepCopy();
    if (copy instanceof ObjectNode all) {
      all.remove(all.propertyNames().stream().filter(name -> !counts(name, ignored)).toList());
    }
    return copy;
  }

  /** Returns the headers of a message that count. Those of Warren and of Celery do not. */
  public static Map<String, Object> counted(Map<String, ? extends @Nullable Object> headers) {
    String ignored = Objects.toString(headers.get(IGNORED), "");
    Map<String, Object> counted = new HashMap<>();
    headers.forEach((name, value) -> {
      if (value != null
          && CustomHeaders.isFree(name)
          && !OF_A_COPY.contains(name)
          && counts(name, ignored)) {
        counted.put(name, value);
      }
    });
    return counted;
  }

  private static boolean counts(String header, String ignored) {
    return !header.equals(IGNORED)
        && !TRACING.matcher(header).matches()
        && Stream.of(ignored.split(",", -1))
            .map(String::strip)
            .noneMatch(name -> PREFIXES.stream().anyMatch(prefix -> header.equals(prefix + name)));
  }
}
