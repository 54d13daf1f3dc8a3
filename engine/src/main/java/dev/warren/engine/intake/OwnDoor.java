package dev.warren.engine.intake;

import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.engine.db.GroupCommit;
import dev.warren.engine.intake.ClientRequests.Request;
import dev.warren.engine.result.ResultConsumer;
import dev.warren.engine.submit.EagerStart;
import dev.warren.rabbit.OwnEngine;
import dev.warren.rabbit.connection.Threads;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequestReader;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Takes the new tasks, steps, replies and requests of the engine's own application, without the
 * broker. They go to the same code as those from the broker. Thread-safe; only a claim in one
 * process blocks.
 */
@NullMarked
final class OwnDoor implements OwnEngine.Door, AutoCloseable {
  private static final int MOST_MESSAGES = 2;
  private static final int MOST_STEPS = 200;
  private static final int MAX_REPLY_MESSAGES = 8;

  private final ClientRequests requests;

  private final EagerStart eager;
  private final WireFormat wire;
  private final GroupCommit<List<Offer>, Boolean> offers;
  private final GroupCommit<StepRequests.Call, Boolean> steps;
  private final ResultConsumer results;
  private final GroupCommit<WireMessage, Boolean> replies;

  /**
   * A client's code follows an answer, and must not run on a thread that records results. It holds
   * no thread while idle, and stays open for the requests that are under way at the close.
   */
  private final ScheduledExecutorService toOwnClient = Threads.scheduler("warren-answers");

  OwnDoor(
      IntakeWriter writer,
      ClientRequests requests,
      ResultConsumer results,
      EagerStart eager,
      WireFormat wire) {
    this.eager = eager;
    this.results = results;
    this.requests = requests;

    this.wire = wire.ofAnySize();
    this.offers =
        together(
            "warren-own-intake",
            MOST_MESSAGES,
            entries -> entries.stream().mapToLong(offer -> offer.entry().length).sum(),
            all -> writer.write(all.stream().flatMap(List::stream).toList()));
    this.steps =
        together("warren-own-steps", MOST_STEPS, OwnDoor::bytes, requests.runs().steps()::commit);
    this.replies =
        together(
            "warren-own-replies",
            MAX_REPLY_MESSAGES,
            message -> message.body().length,
            results::record);
  }

  private static long bytes(StepRequests.Call call) {
    return call.request().steps().stream()
        .mapToLong(step -> step.value() == null ? 0 : step.value().length())
        .sum();
  }

  private static <T> GroupCommit<T, Boolean> together(
      String name, int most, ToLongFunction<T> bytes, Consumer<List<T>> work) {
    return new GroupCommit<>(
        name,
        most,
        bytes,
        Duration.ZERO,
        all -> {
          work.accept(all);
          return Collections.nCopies(all.size(), true);
        });
  }

  @Override
  public void ask(WireMessage message, Consumer<WireMessage> within) {
    requests.answerApart(
        new Request(
            sender(message, async(within)),
            Objects.requireNonNull(wire.intake().body(message).value())));
  }

  @Override
  public void step(StepRequest request, CompletableFuture<StepAnswer> answer) {
    StepRequests.Call call;
    try {
      call = new StepRequests.Call(StepRequestReader.validate(request), answer);
    } catch (IllegalArgumentException e) {
      answer.completeExceptionally(
          new TaskRefusedException(request.task().toString(), String.valueOf(e.getMessage())));
      return;
    }
    // A claim in one process comes before the task's code, so its slot can do the write.
    boolean mayRunHere = eager.isEnabled() && request.verb() == StepRequest.Verb.CLAIM;
    var unused =
        (mayRunHere ? steps.addOrRun(call) : steps.add(call))
            .exceptionally(answer::completeExceptionally);
  }

  @Override
  public CompletableFuture<?> offer(WireMessage entries, Consumer<WireMessage> within) {

    CompletableFuture<?> commit = offers.add(OfferReader.entries(entries, sender(entries, within)));
    requests.barrier().include(commit);
    return commit;
  }

  @Override
  public boolean watch(UUID task, Consumer<WireMessage> within) {
    return requests
        .helpers()
        .watches()
        .watchCached(new Recipient("", task.toString(), within), task);
  }

  @Override
  public @Nullable CompletableFuture<?> reply(String queue, WireMessage message) {
    return results.consumes(queue) ? replies.add(message) : null;
  }

  private Consumer<WireMessage> async(Consumer<WireMessage> client) {
    return answer -> Threads.later(toOwnClient, 0, () -> client.accept(answer));
  }

  private static Recipient sender(WireMessage message, Consumer<WireMessage> within) {
    return new Recipient("", String.valueOf(message.correlationId()), within);
  }

  @Override
  public void close() {
    offers.close();
    steps.close();
    replies.close();
  }
}
