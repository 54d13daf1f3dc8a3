package dev.warren.engine.accept;

import static org.mockito.Mockito.mock;

import dev.warren.WarrenSettings;
import dev.warren.engine.TaskProperties;
import dev.warren.engine.flow.FlowRules;
import dev.warren.engine.request.RequestBinder;
import dev.warren.transport.KnownQueues;
import dev.warren.wire.WireFormat;
import jakarta.validation.Validation;
import java.time.Clock;
import java.util.List;

/** Binds request bodies without Spring. */
public final class RequestFixture {

  public static final RequestBinder BINDER =
      new RequestBinder(Validation.buildDefaultValidatorFactory().getValidator());

  private RequestFixture() {}

  public static TaskReader tasks(WarrenSettings settings, Clock clock) {
    return new TaskReader(
        settings,
        new KnownQueues(settings),
        BINDER,
        clock,
        FlowRules.declaredIn(mock()),
        new WireFormat(settings.maxMessageBytes()),
        new TaskProperties(null, null),
        new IgnoredContext(List.of()));
  }
}
