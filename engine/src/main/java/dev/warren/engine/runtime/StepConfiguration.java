package dev.warren.engine.runtime;

import dev.warren.engine.capacity.TaskCapacity;
import dev.warren.engine.outbox.OutboxRelay;
import dev.warren.engine.result.ReplyRecorder;
import dev.warren.engine.result.StoredCancellations;
import dev.warren.engine.result.TaskWatch;
import dev.warren.engine.step.DurableTasks;
import dev.warren.engine.store.ResultStore;
import dev.warren.engine.store.StepEffects;
import dev.warren.engine.store.jdbc.StepStore;
import dev.warren.engine.store.series.TaskCounts;
import dev.warren.engine.store.state.StepMachine;
import java.time.Clock;
import javax.sql.DataSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Assembles what acts on durable tasks. */
@Configuration(proxyBeanMethods = false)
class StepConfiguration {
  @Bean
  @DependsOnDatabaseInitialization
  StepStore stepStore(DataSource source, TaskCounts counts) {
    return new StepStore(source, counts);
  }

  @Bean
  DurableTasks durableTasks(
      StepStore store,
      ResultStore results,
      StepMachine.CallRules calls,
      TaskCapacity capacity,
      TaskWatch watch,
      StoredCancellations cancellations,
      OutboxRelay relay,
      Clock clock) {
    return new DurableTasks(
        store,
        results,
        calls,
        capacity,
        watch,
        effects -> tell(effects, watch, cancellations, relay),
        relay::wake,
        clock);
  }

  @Bean
  InitializingBean effectsOfReplies(
      ReplyRecorder replies,
      TaskWatch watch,
      StoredCancellations cancellations,
      OutboxRelay relay) {
    return () -> replies.onStepEffects(effects -> tell(effects, watch, cancellations, relay));
  }

  /** Tells those who wait, the workers and the relay what a transaction has done. */
  private static void tell(
      StepEffects effects, TaskWatch watch, StoredCancellations cancellations, OutboxRelay relay) {
    effects.changed().forEach(watch::changed);
    cancellations.announce(effects.cancelled());
    if (effects.hasDue()) {
      relay.wake();
    }
  }
}
