package dev.warren.benchmark;

import dev.warren.telemetry.ObservationTelemetry;
import dev.warren.telemetry.WarrenTelemetry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelPropagator;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.samplers.Sampler;

/** Traces that nobody will see. */
final class Unsampled {

  private Unsampled() {}

  /** For a client. */
  static WarrenTelemetry telemetry() {
    io.opentelemetry.api.trace.Tracer spans =
        SdkTracerProvider.builder()
            .setSampler(Sampler.parentBased(Sampler.alwaysOff()))
            .build()
            .get("benchmark");
    Tracer tracer = new OtelTracer(spans, new OtelCurrentTraceContext(), event -> {});
    ContextPropagators headers = ContextPropagators.create(W3CTraceContextPropagator.getInstance());
    return ObservationTelemetry.of(
        ObservationRegistry.create(), tracer, new OtelPropagator(headers, spans));
  }
}
