package dev.warren.worker.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.rabbit.delay.DelayMover;
import dev.warren.worker.job.UnsettledJobs;
import dev.warren.worker.settle.Replies;
import dev.warren.worker.settle.SharedQueues;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class HeldTasksTest {
  @Test
  void aTaskWhoseReplyIsDeferredDuringTheQuestionIsStillHeld() {
    Set<String> task = Set.of("one");
    AtomicBoolean isDeferred = new AtomicBoolean(); // after the first look at either place
    UnsettledJobs unsettled = mock();
    Replies replies = mock();
    when(unsettled.heldOf(task)).then(call -> isDeferred.getAndSet(true) ? Set.of() : task);
    when(replies.deferredOf(task)).then(call -> isDeferred.getAndSet(true) ? task : Set.of());

    HeldTasks held =
        new HeldTasks(mock(DelayMover.class), unsettled, mock(SharedQueues.class), replies);

    assertThat(held.among(task)).isEqualTo(task);
  }
}
