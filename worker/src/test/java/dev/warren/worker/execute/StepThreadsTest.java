package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.wire.step.StepRecord.Kind;
import org.junit.jupiter.api.Test;

class StepThreadsTest {
  @Test
  void aJobIsOverOnceItsPooledThreadRunsTheSameCodeForAnotherTask() {
    CallSite sameCode = mock();
    when(sameCode.isLoose()).thenReturn(true);
    when(sameCode.isRunningInOtherThread()).thenReturn(true);
    StepThreads first = new StepThreads(new StepHistory(), Thread.currentThread());
    first.begin("refund", Kind.UNDO, sameCode);
    assertThat(first.mayStillRecordUndo()).isTrue();

    new StepThreads(new StepHistory(), Thread.currentThread()).begin("charge", Kind.STEP, sameCode);

    assertThat(first.mayStillRecordUndo()).isFalse();
  }
}
