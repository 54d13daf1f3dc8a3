package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.wire.TaskMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import org.junit.jupiter.api.Test;

class CommitWindowTest {
  private final ScheduledExecutorService timer = mock();
  private final List<Runnable> due = new ArrayList<>();

  private TimeLimits limits() {
    when(timer.schedule(any(Runnable.class), anyLong(), any()))
        .thenAnswer(call -> {
          due.add(call.getArgument(0));
          return mock(ScheduledFuture.class);
        });
    return TimeLimits.begin(
        TaskMessage.of("id", "t", List.of(), Map.of()).limitedTo(Duration.ofSeconds(1)),
        timer,
        0,
        stuck -> {});
  }

  @Test
  void afterItsTimeLimitARunBeginsNoCommit() {
    TimeLimits limits = limits();

    due.remove(0).run();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(limits.mayCommit()).isFalse();
  }

  @Test
  void aTimeLimitWaitsForTheCommitThatHasBegunButForNoSecondOne() {
    TimeLimits limits = limits();
    assertThat(limits.mayCommit()).isTrue();

    due.remove(0).run();

    assertThat(Thread.interrupted()).isFalse();
    assertThat(limits.hard()).isNull();
    assertThat(due).as("the limit comes again").hasSize(1);
    assertThat(limits.mayCommit()).isFalse();
  }
}
