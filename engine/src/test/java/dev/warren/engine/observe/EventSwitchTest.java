package dev.warren.engine.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.wire.celery.ControlRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventSwitchTest {

  private final List<ControlRequest> sent = new ArrayList<>();
  private long nanos;

  @Test
  void aWorkerThatRestartsUnderItsNameIsAskedAgainWithinSeconds() {
    try (EventSwitch events = new EventSwitch(List::of, sent::add, () -> nanos)) {
      events.check();
      events.check();
      assertThat(sent).hasSize(1);

      nanos += Duration.ofSeconds(5).toNanos();
      events.check();

      assertThat(sent).hasSize(2);
    }
  }
}
