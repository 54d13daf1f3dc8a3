package dev.warren.engine.task;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells callers apart, so that nobody gets another's work. Any header, and the call's key, may name
 * a tenant. Only the headers of a trace do not count: they differ in each repeat of a call. Its
 * baggage counts, because it often has the tenant.
 */
@NullMarked
public final class CallerContext {

  /** W3C, Zipkin, Jaeger, OpenTracing, AWS, Google, Datadog, Sentry, and Micrometer's MDC. */
  private static final Pattern TRACING =
      Pattern.compile(
          "(?i)traceparent|tracestate|b3|x-b3-.*|uber-trace-id|ot-tracer-.*|x-amzn-trace-id"
              + "|x-cloud-trace-context|x-datadog-.*|sentry-trace"
              + "|context-mdc-(trace|span)_?id");

  private CallerContext() {}

  /** Returns a text that is equal for two calls of one caller; empty without headers and key. */
  public static String of(TaskOptions options) {
    String headers = options.headers();
    return of(ExactJson.read(headers == null ? "{}" : headers), options.flow().key());
  }

  /** As above, for the options of a call as its client has sent them. */
  public static String of(JsonNode options) {
    return of(options.path("headers").deepCopy(), options.path("key").asString(""));
  }

  private static String of(JsonNode headers, String key) {
    if (headers instanceof ObjectNode all) {
      all.remove(all.propertyNames().stream().filter(TRACING.asMatchPredicate()).toList());
    }
    return (headers.isEmpty() ? "" : ExactJson.canonical(headers))
        + (key.isEmpty() ? "" : "\n" + key);
  }
}
