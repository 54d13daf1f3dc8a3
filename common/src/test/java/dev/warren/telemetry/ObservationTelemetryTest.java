package dev.warren.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelPropagator;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ObservationTelemetryTest {

  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
  private static final String SAMPLED = "00-" + TRACE + "-b7ad6b7169203331-01";
  private static final String UNSAMPLED = "00-" + TRACE + "-b7ad6b7169203331-00";

  private final List<SpanData> spans = new CopyOnWriteArrayList<>();
  private final ObservationRegistry registry = ObservationRegistry.create();
  private final WireFormat wire = new WireFormat(1_000);
  private WarrenTelemetry telemetry = telemetry(W3CTraceContextPropagator.getInstance());

  private WarrenTelemetry telemetry(TextMapPropagator headers) {
    io.opentelemetry.api.trace.Tracer otel =
        SdkTracerProvider.builder()
            .addSpanProcessor(SimpleSpanProcessor.create(new Kept()))
            .build()
            .get("test");
    Tracer tracer = new OtelTracer(otel, new OtelCurrentTraceContext(), event -> {});
    return ObservationTelemetry.of(
        registry, tracer, new OtelPropagator(ContextPropagators.create(headers), otel));
  }

  private final class Kept implements SpanExporter {
    @Override
    public CompletableResultCode export(Collection<SpanData> ended) {
      spans.addAll(ended);
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode flush() {
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode shutdown() {
      return CompletableResultCode.ofSuccess();
    }
  }

  private WireMessage message(Map<String, Object> headers) {
    return wire.writeTask(TaskMessage.of("id", "t", List.of(), Map.of()).withHeaders(headers));
  }

  private WireMessage sent(Map<String, Object> headers, PublishOutcome answer) {
    return telemetry
        .send("q", message(headers), traced -> CompletableFuture.completedFuture(traced))
        .thenApply(traced -> {
          telemetry.send("q", traced, again -> CompletableFuture.completedFuture(answer));
          return traced;
        })
        .join();
  }

  @Test
  void aRefusedTaskHasAnErrorType() {
    telemetry.send(
        "q", message(Map.of()), traced -> CompletableFuture.completedFuture(PublishOutcome.FULL));

    assertThat(spans)
        .singleElement()
        .returns("send q", SpanData::getName)
        .returns("full", span -> span.getAttributes().get(AttributeKey.stringKey("error.type")));
  }

  @Test
  void anUnsampledTraceIsPassedOnWithoutASpan() {
    WireMessage traced = sent(Map.of(TraceHeaders.PARENT, UNSAMPLED), PublishOutcome.ACCEPTED);

    assertThat(String.valueOf(traced.headers().get(TraceHeaders.PARENT)))
        .startsWith("00-" + TRACE)
        .endsWith("-00");
    assertThat(attempt(traced).headers().get(TraceHeaders.PARENT))
        .isEqualTo(traced.headers().get(TraceHeaders.PARENT));
    assertThat(spans).isEmpty();
  }

  @Test
  void aTaskThatWasStoredForLongBeginsATraceWithALink() {
    WireMessage traced = sent(Map.of(TraceHeaders.PREVIOUS, SAMPLED), PublishOutcome.ACCEPTED);

    assertThat(traced.headers()).doesNotContainKey(TraceHeaders.PREVIOUS);
    assertThat(spans.get(0).getTraceId()).isNotEqualTo(TRACE);
    assertThat(spans.get(0).getLinks())
        .singleElement()
        .returns(TRACE, link -> link.getSpanContext().getTraceId());
    assertThat(spans.get(1).getLinks()).isEmpty();
  }

  @Test
  void whatFollowsATaskHasItsAttemptAsParent() {
    TaskMessage traced = attempt(message(Map.of(TraceHeaders.PARENT, SAMPLED)));

    assertThat(spans)
        .singleElement()
        .returns("process q", SpanData::getName)
        .returns("b7ad6b7169203331", SpanData::getParentSpanId)
        .returns(StatusCode.ERROR, span -> span.getStatus().getStatusCode());
    assertThat(traced.headers().get(TraceHeaders.PARENT))
        .isEqualTo(TraceHeaders.parent(TRACE, spans.get(0).getSpanId(), true));
  }

  private TaskMessage attempt(WireMessage message) {
    TaskMessage task = wire.readTask(message).value();
    assertThat(task).isNotNull();
    ProcessedTask processed =
        new ProcessedTask("q", task.withHeaders(message.headers()), 0, 1, () -> "thread");
    try (WarrenTelemetry.Attempt attempt = telemetry.begin(processed)) {
      attempt.ended("failed", "IOException", "no");
      return attempt.trace(task);
    }
  }

  @Test
  void anApplicationMayWantNoObservations() {
    registry.observationConfig().observationPredicate((name, context) -> false);

    WireMessage traced = sent(Map.of(TraceHeaders.PARENT, SAMPLED), PublishOutcome.ACCEPTED);

    assertThat(traced.headers()).containsEntry(TraceHeaders.PARENT, SAMPLED);
    assertThat(attempt(traced).headers()).containsEntry(TraceHeaders.PARENT, SAMPLED);
    assertThat(spans).isEmpty();
  }

  @Test
  void aTaskDoesNotFailBecauseItIsObserved() {
    registry
        .observationConfig()
        .observationFilter(context -> {
          throw new IllegalStateException("a broken filter");
        });

    assertThat(sent(Map.of(), PublishOutcome.ACCEPTED).headers()).containsKey(TraceHeaders.PARENT);
    attempt(message(Map.of(TraceHeaders.PARENT, SAMPLED)));

    assertThat(spans).hasSize(3);
  }

  @Test
  void aTaskKeepsItsCallersTraceWithoutAPropagator() {
    telemetry = telemetry(TextMapPropagator.noop());

    attempt(sent(Map.of(TraceHeaders.PARENT, SAMPLED), PublishOutcome.ACCEPTED));
    assertThat(spans).map(SpanData::getTraceId).containsOnly(TRACE);

    spans.clear();
    attempt(sent(Map.of(), PublishOutcome.ACCEPTED));
    assertThat(spans).hasSize(3).map(SpanData::getTraceId).containsOnly(spans.get(0).getTraceId());
  }
}
