package dev.warren.worker.control;

import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.warren.worker.control.WorkerPauses.Change;
import dev.warren.worker.job.Source;
import dev.warren.worker.job.WorkerQueues;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WorkerPausesTest {

  private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

  private final Source source = mock(Source.class);
  private final WorkerQueues queues = mock(WorkerQueues.class);
  private boolean isPaused;
  private final WorkerPauses pauses =
      new WorkerPauses(
          source,
          queues,
          Clock.fixed(NOW, ZoneOffset.UTC),
          mock(ScheduledExecutorService.class),
          Runnable::run);

  @BeforeEach
  void rememberPauses() {
    when(queues.isPaused("q")).thenAnswer(call -> isPaused);
    doAnswer(call -> isPaused = true).when(source).pause("q");
    doAnswer(call -> isPaused = false).when(source).resume("q");
  }

  @Test
  void theHighestVersionCountsInWhateverOrderTheChangesArrive() {
    pauses.note(new Change("q", false, null, 3));
    pauses.note(new Change("q", true, null, 2));
    pauses.enforce();
    verify(source, never()).pause("q");

    pauses.note(new Change("q", true, null, 4));
    pauses.enforce();
    verify(source).pause("q");

    pauses.note(new Change("q", false, null, 5));
    pauses.enforce();
    verify(source).resume("q");
  }

  @Test
  void aPauseWhoseEndHasPassedDoesNotCount() {
    pauses.note(new Change("q", true, NOW, 1));
    pauses.enforce();

    verify(source, never()).pause("q");
  }
}
