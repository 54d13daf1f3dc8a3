package dev.warren.producer.web;

import dev.warren.engine.accept.CallerTrace;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.TraceHeaders;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** The trace that the calling thread's request belongs to, whether or not this producer traces. */
@Component
public final class RequestTrace implements CallerTrace {

  private final WarrenTelemetry telemetry;

  RequestTrace(ObjectProvider<WarrenTelemetry> telemetry) {
    this.telemetry = telemetry.getIfAvailable(() -> WarrenTelemetry.NONE);
  }

  /**
   * Returns the span of the request, or else the caller's, as {@link TraceHeaders#PARENT}; null
   * without a trace.
   */
  @Override
  public @Nullable String get() {
    String own = telemetry.traceParent();
    return own == null
            && RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes call
        ? TraceHeaders.valid(call.getRequest().getHeader(TraceHeaders.PARENT))
        : own;
  }
}
