package dev.warren.telemetry;

import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.codec.WireMessage;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the spans of tasks with Micrometer. Thread-safe.
 *
 * <ul>
 *   <li>S1: a span that is sampled is also an observation, see {@link WarrenObservation}. Its
 *       convention gives it its name and attributes.
 *   <li>S2: a span that is not sampled only passes its trace on. An observation that nobody sees
 *       would cost ten times as much.
 *   <li>S3: an attempt is not sampled if its sender's span is not.
 * </ul>
 */
public final class ObservationTelemetry implements WarrenTelemetry {

  private final ObservationRegistry registry;
  private final Tracer tracer;
  private final TaskSpans spans;
  private final SendObservationConvention send;
  private final ProcessObservationConvention process;
  private final Supplier<@Nullable InetSocketAddress> broker;

  private ObservationTelemetry(
      ObservationRegistry registry,
      Tracer tracer,
      TaskSpans spans,
      SendObservationConvention send,
      ProcessObservationConvention process,
      Supplier<@Nullable InetSocketAddress> broker) {
    this.registry = registry;
    this.tracer = tracer;
    this.spans = spans;
    this.send = send;
    this.process = process;
    this.broker = broker;
  }

  /**
   * Makes spans with the default names and attributes.
   *
   * @param registry receives the observations; {@code ObservationRegistry.create()} does
   * @param propagator writes and reads the headers of messages
   */
  public static ObservationTelemetry of(
      ObservationRegistry registry, Tracer tracer, Propagator propagator) {
    return of(
        registry,
        tracer,
        propagator,
        new DefaultSendObservationConvention(),
        new DefaultProcessObservationConvention());
  }

  /** As above, with names and attributes of the caller's. */
  public static ObservationTelemetry of(
      ObservationRegistry registry,
      Tracer tracer,
      Propagator propagator,
      SendObservationConvention send,
      ProcessObservationConvention process) {
    if (registry.isNoop()) { // it has no handlers, and would observe nothing
      registry.observationConfig().observationHandler(new TaskObservationHandler(tracer));
    }
    TaskSpans spans = new TaskSpans(tracer, propagator);
    return new ObservationTelemetry(registry, tracer, spans, send, process, () -> null);
  }

  @Override
  public WarrenTelemetry on(Supplier<@Nullable InetSocketAddress> node) {
    return new ObservationTelemetry(registry, tracer, spans, send, process, node);
  }

  @Override
  public <T extends @Nullable Object> CompletableFuture<T> send(
      String queue, WireMessage message, Function<WireMessage, CompletableFuture<T>> publish) {
    Span span = spans.start(Span.Kind.PRODUCER, message.headers());
    if (span.isNoop()) {
      return publish.apply(traced(message, span));
    }
    SendContext context = new SendContext(queue, message, broker);
    ObservedSpan observed = ObservedSpan.start(span, context, send, registry);
    if (observed == null) {
      return publish.apply(message);
    }
    CompletableFuture<T> published;
    try {
      published = publish.apply(traced(message, span));
    } catch (RuntimeException | Error e) {
      context.ended(e.getClass().getSimpleName());
      observed.end(e);
      throw e;
    }
    published.whenComplete((outcome, failure) -> {
      context.ended(errorType(outcome, failure));
      observed.end(failure);
    });
    return published;
  }

  private WireMessage traced(WireMessage message, Span span) {
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(message.headers());
    spans.inject(span, headers);
    return message.withHeaders(headers);
  }

  private static @Nullable String errorType(@Nullable Object outcome, @Nullable Throwable failure) {
    if (failure != null) {
      return failure.getClass().getSimpleName();
    }
    return outcome instanceof PublishOutcome answer && answer != PublishOutcome.ACCEPTED
        ? answer.name().toLowerCase(Locale.ROOT)
        : null;
  }

  @Override
  public Attempt begin(ProcessedTask task) {
    Map<String, @Nullable Object> headers = task.task().headers();
    TraceContext parent = spans.context(headers.get(TraceHeaders.PARENT));
    if (parent != null && !Boolean.TRUE.equals(parent.sampled())) {
      return new UnsampledAttempt(spans.open(parent), headers);
    }
    Span span = spans.start(Span.Kind.CONSUMER, headers);
    Map<String, @Nullable Object> outgoing = new LinkedHashMap<>();
    spans.inject(span, outgoing);
    if (span.isNoop()) {
      return new UnsampledAttempt(spans.open(span.context()), outgoing);
    }
    ProcessContext context = new ProcessContext(task, broker);
    ObservedSpan observed = ObservedSpan.start(span, context, process, registry);
    if (observed == null) {
      return new UnsampledAttempt(resume(parent), headers);
    }
    return new ObservedAttempt(context, observed, spans.open(span.context()), outgoing);
  }

  private record UnsampledAttempt(Scope scope, Map<String, @Nullable Object> outgoing)
      implements Attempt {

    @Override
    public TaskMessage trace(TaskMessage task) {
      return Objects.equals(
              outgoing.get(TraceHeaders.PARENT), task.headers().get(TraceHeaders.PARENT))
          ? task
          : task.withHeaders(TraceHeaders.follow(task.headers(), outgoing));
    }

    @Override
    public void close() {
      scope.close();
    }
  }

  private record ObservedAttempt(
      ProcessContext context,
      ObservedSpan span,
      Scope scope,
      Map<String, @Nullable Object> outgoing)
      implements Attempt {

    @Override
    public TaskMessage trace(TaskMessage task) {
      return task.withHeaders(TraceHeaders.follow(task.headers(), outgoing));
    }

    @Override
    public void ended(String outcome, @Nullable String errorType, @Nullable String message) {
      context.ended(outcome, errorType, message);
    }

    @Override
    public void close() {
      scope.close();
      span.end(context.failure());
    }
  }

  @Override
  public Scope resume(TaskMessage task) {
    return resume(spans.context(task.headers().get(TraceHeaders.PARENT)));
  }

  private Scope resume(@Nullable TraceContext span) {
    return span == null ? Attempt.UNRECORDED : spans.open(span);
  }

  @Override
  public Attempt step(String task, String what, String name) {
    TraceContext parent = tracer.currentTraceContext().context();
    if (parent == null || !Boolean.TRUE.equals(parent.sampled())) {
      return Attempt.UNRECORDED;
    }
    Span span =
        tracer
            .spanBuilder()
            .setParent(parent)
            .name(task + ": " + what + " " + name)
            .tag(TaskAttribute.TASK.asString(), task)
            .start();
    return new Step(span, spans.open(span.context()));
  }

  /** Not an observation: its name is the application's already. */
  private record Step(Span span, Scope scope) implements Attempt {

    @Override
    public void ended(String outcome, @Nullable String errorType, @Nullable String message) {
      span.tag(TaskAttribute.OUTCOME.asString(), outcome);
      if (errorType != null) {
        span.tag(TaskAttribute.ERROR_TYPE.asString(), errorType);
        span.error(ProcessContext.failure(errorType, message));
      }
    }

    @Override
    public void close() {
      scope.close();
      span.end();
    }
  }

  @Override
  public Runnable wrap(Runnable work) {
    return tracer.currentTraceContext().wrap(work);
  }

  @Override
  public @Nullable String traceParent() {
    TraceContext context = tracer.currentTraceContext().context();
    return context == null
        ? null
        : TraceHeaders.parent(
            context.traceId(), context.spanId(), !Boolean.FALSE.equals(context.sampled()));
  }
}
