package dev.warren.telemetry;

import dev.warren.logging.OncePerMinute;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.handler.TracingObservationHandler.TracingContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A span with the name and attributes of its observation. Never throws, although the application's
 * conventions and handlers may: a task must not fail because it is observed.
 */
record ObservedSpan(Span span, Observation.Context context, Observation observation) {

  private static final Logger log = LoggerFactory.getLogger(ObservedSpan.class);
  private static final OncePerMinute FAILURES = new OncePerMinute();

  /** Starts the observation of a span; returns null if the registry does not want it. */
  static <C extends Observation.Context> @Nullable ObservedSpan start(
      Span span, C context, ObservationConvention<C> convention, ObservationRegistry registry) {
    TracingContext tracing = new TracingContext();
    tracing.setSpan(span);
    context.put(TracingContext.class, tracing);
    try {
      Observation observation = Observation.start(convention, () -> context, registry);
      if (!observation.isNoop()) {
        return new ObservedSpan(span, context, observation);
      }
    } catch (RuntimeException e) {
      failed(context, e);
    }
    span.abandon();
    return null;
  }

  private static void failed(Observation.Context context, RuntimeException e) {
    if (FAILURES.tryAcquire(context.getClass().getName())) {
      log.warn("failed to observe a task; check the application's observation conventions", e);
    }
  }

  void end(@Nullable Throwable failure) {
    try {
      describe(failure);
    } catch (RuntimeException e) {
      failed(context, e);
    }
    span.end();
  }

  private void describe(@Nullable Throwable failure) {
    if (failure != null) {
      observation.error(failure);
      span.error(failure);
    }
    observation.stop();
    for (KeyValue one : context.getAllKeyValues()) {
      span.tag(one.getKey(), one.getValue());
    }
    String name = context.getContextualName();
    span.name(name == null ? String.valueOf(context.getName()) : name);
  }
}
