package dev.warren.engine.intake;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.EngineLease;
import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.intake.ClientRequests.Request;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequestReader;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.RawValue;

/** Answers the requests of durable tasks' runs, many in one transaction. One thread; blocks. */
record StepRequests(DurableTasks tasks, Answers answers, EngineLease lease, EagerStart eager) {
  static boolean is(Request request) {
    String operation = request.body().path("operation").asString("");
    return IntakeFormat.Operation.STEP.name().equals(operation)
        || IntakeFormat.Operation.STRICT_STEP.name().equals(operation);
  }

  static boolean isClaim(Request request) {
    return StepRequest.Verb.CLAIM
        .name()
        .equals(request.body().path("request").path("verb").asString(""));
  }

  void answer(List<Request> requests) {
    List<Recipient> runs = new ArrayList<>();
    List<StepRequest> read = new ArrayList<>();
    for (Request request : requests) {
      try {
        StepRequest step = StepRequestReader.read(request.body().path("request"));
        EngineLease.Role role =
            step.verb() == StepRequest.Verb.CLAIM ? lease.role() : EngineLease.Role.SERVES;
        switch (role) {
          case SERVES -> {
            StepAnswer started = eager.tryClaim(step);
            if (started == null) {
              read.add(step);
              runs.add(request.from());
            } else {
              answer(request.from(), started);
            }
          }
          case UNSURE ->
              answers.fail(
                  request.from(), ClientRequests.UNAVAILABLE, "the engine cannot renew its lease");
          // The holder of the lease has taken the task back.
          case STANDS_BY -> answer(request.from(), StepAnswer.of(StepAnswer.Verdict.RELEASED));
        }
      } catch (IllegalArgumentException e) {
        answers.fail(request.from(), IntakeFormat.REFUSED, String.valueOf(e.getMessage()));
      }
    }
    try {
      List<StepAnswer> all = read.isEmpty() ? List.of() : tasks.answer(read);
      answers.together(
          () -> {
            for (int i = 0; i < all.size(); i++) {
              answer(runs.get(i), all.get(i));
            }
          });
    } catch (StoreUnavailableException | BrokerUnavailableException e) {
      runs.forEach(
          run -> answers.fail(run, ClientRequests.UNAVAILABLE, String.valueOf(e.getMessage())));
    }
  }

  private void answer(Recipient run, StepAnswer answer) {
    answers.answer(run, new RawValue(JsonMapper.shared().writeValueAsString(answer)));
  }
}
