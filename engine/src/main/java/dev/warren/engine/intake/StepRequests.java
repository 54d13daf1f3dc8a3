package dev.warren.engine.intake;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.EngineLease;
import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.intake.ClientRequests.Request;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Released;
import dev.warren.wire.step.StepFormat;
import dev.warren.wire.step.StepRequest.RunClaim;
import dev.warren.wire.step.StepRequestReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.util.RawValue;

/** Answers the requests of durable tasks' runs, many in one transaction. One thread; blocks. */
record StepRequests(DurableTasks tasks, Answers answers, EngineLease lease) {
  static boolean is(Request request) {
    String operation = request.body().path("operation").asString("");
    return IntakeFormat.Operation.STEP.name().equals(operation);
  }

  /** A valid request, and its answer. */
  record Call(RunRequest request, CompletableFuture<StepAnswer> answer) {}

  /** Answers requests that have come over the broker. */
  void answer(List<Request> requests) {
    List<Call> calls = new ArrayList<>();
    for (Request request : requests) {
      try {
        Call call =
            new Call(
                StepRequestReader.read(request.body().path("request")), new CompletableFuture<>());
        var _ =
            call.answer.whenComplete((answer, failure) -> send(request.from(), answer, failure));
        calls.add(call);
      } catch (IllegalArgumentException e) {
        answers.fail(request.from(), IntakeFormat.REFUSED, String.valueOf(e.getMessage()));
      }
    }
    commit(calls);
  }

  private void send(Recipient run, @Nullable StepAnswer answer, @Nullable Throwable failure) {
    try {
      if (failure == null) {
        answers.answer(run, new RawValue(StepFormat.write(Objects.requireNonNull(answer))));
      } else {
        answers.fail(run, ClientRequests.UNAVAILABLE, String.valueOf(failure.getMessage()));
      }
    } catch (RuntimeException e) { // the future would swallow it
      LoggerFactory.getLogger(StepRequests.class)
          .warn("Failed to answer a run, which will ask again", e);
    }
  }

  void commit(List<Call> calls) {
    List<Call> open = new ArrayList<>();
    for (Call call : calls) {
      switch (call.request.request() instanceof RunClaim ? lease.role() : EngineLease.Role.SERVES) {
        case SERVES -> open.add(call);
        case UNSURE ->
            call.answer.completeExceptionally(
                new EngineUnavailableException("the engine cannot renew its lease"));
        // The holder of the lease has taken the task back.
        case STANDS_BY -> call.answer.complete(new Released());
      }
    }
    if (open.isEmpty()) {
      return;
    }
    try {
      List<StepAnswer> all = tasks.answer(open.stream().map(Call::request).toList());
      answers.together(() -> {
        for (int i = 0; i < all.size(); i++) {
          open.get(i).answer.complete(all.get(i));
        }
      });
    } catch (StoreUnavailableException | BrokerUnavailableException e) {
      open.forEach(call -> call.answer.completeExceptionally(e));
    }
  }
}
