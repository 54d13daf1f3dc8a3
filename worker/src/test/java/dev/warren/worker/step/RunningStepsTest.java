package dev.warren.worker.step;

import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.warren.wire.TaskMessage;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.worker.execute.RunningTask;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RunningStepsTest {
  @Test
  void theSpanOfARenamedWaitHasTheNameInTheCode() {
    RunningTask task = mock(RETURNS_DEEP_STUBS);
    when(task.message())
        .thenReturn(TaskMessage.of(UUID.randomUUID().toString(), "task", List.of(), Map.of()));
    when(task.name()).thenReturn("order");
    StepJournal journal = mock();
    when(journal.begin("new", Kind.SLEEP)).thenReturn(new StepJournal.Begun("old", mock()));
    StepLine line = mock(RETURNS_DEEP_STUBS);

    new RunningSteps(task, journal, mock(), line, mock()).sleep("new", Duration.ofDays(1));

    verify(line.telemetry()).step("order", "sleep", "new");
  }
}
