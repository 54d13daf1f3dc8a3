package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.wire.step.StepAnswer.Done;
import dev.warren.wire.step.StepAnswer.Released;
import dev.warren.wire.step.StepRequest.Commit;
import dev.warren.worker.step.StepLine;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OnceTaskTest {
  @Test
  void aSupersededRunDoesNotRepeatItsTransaction() throws Exception {
    StepLine store = mock();
    when(store.ask(new Commit())).thenReturn(new Done(false, List.of())).thenReturn(new Released());
    AtomicInteger runs = new AtomicInteger();
    Callable<byte[]> work =
        StepLine.repeatedOnlyWithClaim(store, () -> new byte[runs.incrementAndGet()]);

    work.call();
    work.call();

    assertThatThrownBy(work::call).hasMessageContaining("given up");
    assertThat(runs).hasValue(2);
  }
}
