package dev.warren.engine.intake;

import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.concurrent.Gathering;
import dev.warren.engine.db.GroupCommit;
import dev.warren.engine.result.ResultConsumer;
import dev.warren.transport.LocalEngine;
import dev.warren.transport.OwnEngine;
import dev.warren.transport.Transport;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequest.Change;
import dev.warren.wire.step.StepRequest.Write;
import dev.warren.wire.step.StepRequestReader;
import dev.warren.wire.step.Writing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Takes the steps and replies of the engine's own application, without the broker. They go to the
 * same code as those from the broker. It is open while its engine runs. Thread-safe; never blocks.
 */
@NullMarked
final class OwnDoor implements OwnEngine.Door, SmartLifecycle, AutoCloseable {

  private static final int MOST_STEPS = 200;
  private static final int MAX_REPLY_MESSAGES = 8;

  private final OwnEngine own;
  private final LocalCalls clients;

  private final GroupCommit<StepRequests.Call, Boolean> steps;
  private final Optional<ResultConsumer> results;
  private final GroupCommit<WireMessage, Boolean> replies;

  OwnDoor(
      Transport transport,
      LocalCalls clients,
      ClientRequests requests,
      Optional<ResultConsumer> results) {
    this.own = transport.ownEngine();
    this.clients = clients;
    this.results = results;
    this.steps =
        together("warren-own-steps", MOST_STEPS, OwnDoor::bytes, requests.runs().steps()::commit);
    this.replies =
        together(
            "warren-own-replies",
            MAX_REPLY_MESSAGES,
            message -> message.body().length,
            all -> results.orElseThrow().record(all));
  }

  private static long bytes(StepRequests.Call call) {
    return switch (call.request().request()) {
      case Write(Writing writing) -> writing.size();
      case Change it ->
          it.steps().stream()
              .mapToLong(step -> step.value() == null ? 0 : step.value().length())
              .sum();
      default -> 0;
    };
  }

  private static <T> GroupCommit<T, Boolean> together(
      String name, int most, ToLongFunction<T> bytes, Consumer<List<T>> work) {
    return new GroupCommit<>(
        name, most, bytes, new Gathering(Duration.ZERO), GroupCommit.forAll(work));
  }

  @Override
  public LocalEngine forClients() {
    return clients;
  }

  @Override
  public void step(RunRequest request, CompletableFuture<StepAnswer> answer) {
    StepRequests.Call call;
    try {
      call = new StepRequests.Call(StepRequestReader.validate(request), answer);
    } catch (IllegalArgumentException e) {
      answer.completeExceptionally(
          new TaskRefusedException(request.task().toString(), String.valueOf(e.getMessage())));
      return;
    }
    var _ = steps.add(call).exceptionally(answer::completeExceptionally);
  }

  @Override
  public @Nullable CompletableFuture<?> reply(String queue, WireMessage message) {
    return results.filter(it -> it.consumes(queue)).isPresent() ? replies.add(message) : null;
  }

  @Override
  public void start() {
    own.started(this);
  }

  @Override
  public void stop() {
    own.stopped();
  }

  @Override
  public boolean isRunning() {
    return equals(own.door());
  }

  /** Opens before a worker in the engine's own context starts, and closes after it has stopped. */
  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }

  @Override
  public void close() {

    steps.close();
    replies.close();
  }
}
