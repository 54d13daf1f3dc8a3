package dev.warren.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.worker.WorkerProperties.ChildProperties;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ChildRetirementTest {

  private static final Duration HOUR = Duration.ofHours(1);

  private final Child child = mock(Child.class);

  @Test
  void withoutLimitsAChildIsNeverReplaced() {
    when(child.tasks()).thenReturn(Integer.MAX_VALUE);
    when(child.age()).thenReturn(Duration.ofDays(365));

    assertThat(retirement(null, null).reason(child)).isNull();
  }

  @Test
  void aChildIsReplacedAfterItsLastAllowedTask() {
    when(child.tasks()).thenReturn(3);

    assertThat(retirement(4, null).reason(child)).isNull();
    assertThat(retirement(3, null).reason(child)).isEqualTo("it has run 3 tasks");
  }

  @Test
  void aChildIsReplacedOnceItReachesTheMaximumAge() {
    when(child.age()).thenReturn(HOUR);

    assertThat(retirement(null, HOUR.plusNanos(1)).reason(child)).isNull();
    assertThat(retirement(null, HOUR).reason(child)).isEqualTo("it is older than PT1H");
  }

  private static ChildRetirement retirement(@Nullable Integer maxTasks, @Nullable Duration maxAge) {
    return new ChildRetirement(
        ChildProperties.defaults().withMaxTasks(maxTasks).withMaxAge(maxAge),
        mock(ScheduledExecutorService.class));
  }
}
