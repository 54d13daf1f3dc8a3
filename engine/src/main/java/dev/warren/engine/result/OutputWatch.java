package dev.warren.engine.result;

import dev.warren.engine.ProducerProperties;
import dev.warren.engine.output.Outputs;
import dev.warren.engine.task.AfterCommit;
import java.util.Collection;
import java.util.UUID;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Tells readers that a task has new values or chunks, or has finished. */
@Component
public final class OutputWatch extends Watch<Outputs.State> {
  private final Outputs outputs;

  OutputWatch(ProducerProperties properties, Outputs outputs, AfterCommit after) {
    super("outputs", properties.maxWaiters());
    this.outputs = outputs;
    after.onOutput(
        (task, changes) -> changed(new Outputs.State(task, changes, false)),
        task -> changed(new Outputs.State(task, Long.MAX_VALUE, true)));
  }

  @Override
  UUID id(Outputs.State state) {
    return state.task();
  }

  @Override
  public boolean isFinished(Outputs.State state) {
    return state.isFinished();
  }

  @Override
  void read(Collection<UUID> ids, Consumer<Outputs.State> found) {
    outputs.states(ids).forEach(found);
  }
}
