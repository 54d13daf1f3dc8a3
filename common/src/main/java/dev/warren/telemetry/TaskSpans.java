package dev.warren.telemetry;

import dev.warren.wire.TraceHeaders;
import io.micrometer.tracing.CurrentTraceContext;
import io.micrometer.tracing.Link;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Starts spans for tasks, with what the headers of a message say of their trace. Thread-safe. */
final class TaskSpans {

  private static final Propagator.Getter<Map<String, @Nullable Object>> HEADERS = TaskSpans::get;

  private final Tracer tracer;
  private final Propagator propagator;

  /** With the export of traces off, Spring Boot propagates nothing, but logs still show the ids. */
  private final boolean lacksPropagation;

  TaskSpans(Tracer tracer, Propagator propagator) {
    this.tracer = tracer;
    this.propagator = propagator;
    this.lacksPropagation = propagator.fields().isEmpty();
  }

  /** Starts a span below the one in the headers, or else below that of the calling thread. */
  Span start(Span.Kind kind, Map<String, @Nullable Object> headers) {
    Span.Builder builder =
        kind == Span.Kind.CONSUMER || headers.containsKey(TraceHeaders.PARENT)
            ? extract(headers)
            : tracer.spanBuilder();
    TraceContext previous = context(headers.get(TraceHeaders.PREVIOUS));
    if (previous != null) {
      builder.addLink(new Link(previous));
    }
    return builder.kind(kind).start();
  }

  private Span.Builder extract(Map<String, @Nullable Object> headers) {
    TraceContext parent = lacksPropagation ? context(headers.get(TraceHeaders.PARENT)) : null;
    return parent == null
        ? propagator.extract(headers, HEADERS)
        : tracer.spanBuilder().setParent(parent);
  }

  /** Replaces the trace in headers by a span. */
  void inject(Span span, Map<String, @Nullable Object> headers) {
    headers.remove(TraceHeaders.PREVIOUS);
    headers.remove(TraceHeaders.STATE);
    TraceContext own = span.context();
    propagator.inject(own, headers, TaskSpans::put);
    if (lacksPropagation) {
      String parent =
          TraceHeaders.parent(own.traceId(), own.spanId(), !Boolean.FALSE.equals(own.sampled()));
      if (parent != null) {
        headers.put(TraceHeaders.PARENT, parent);
      }
    }
  }

  /** Returns the span in a header; null if the header is missing or invalid. */
  @Nullable TraceContext context(@Nullable Object header) {
    String parent = TraceHeaders.valid(header);
    return parent == null
        ? null
        : tracer
            .traceContextBuilder()
            .traceId(TraceHeaders.traceId(parent))
            .spanId(TraceHeaders.spanId(parent))
            .sampled(TraceHeaders.isSampled(parent))
            .build();
  }

  /** Makes a span that of the calling thread. */
  WarrenTelemetry.Scope open(TraceContext span) {
    CurrentTraceContext.Scope scope = tracer.currentTraceContext().newScope(span);
    return scope::close;
  }

  private static @Nullable String get(
      @Nullable Map<String, @Nullable Object> headers, String name) {
    return headers != null && headers.get(name) instanceof String value && fits(name, value)
        ? value
        : null;
  }

  private static void put(
      @Nullable Map<String, @Nullable Object> headers, String name, String value) {
    if (headers != null && fits(name, value)) {
      headers.put(name, value);
    }
  }

  private static boolean fits(String name, String value) {
    return !name.equals(TraceHeaders.STATE) || value.length() <= TraceHeaders.LONGEST_STATE;
  }
}
