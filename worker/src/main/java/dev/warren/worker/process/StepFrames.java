package dev.warren.worker.process;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequest;
import dev.warren.worker.execute.CommitWindow;
import dev.warren.worker.step.StepLine;
import tools.jackson.databind.json.JsonMapper;

/** Relays the requests of a durable task in a child to its worker, which asks the store. */
record StepFrames(ParentConnection parent, WireFormat wire, WarrenTelemetry telemetry)
    implements StepLine {
  private static final JsonMapper JSON = JsonMapper.shared();

  /** In the child. The journal of a run asks one thing at a time. */
  @Override
  public StepAnswer ask(StepRequest request) {
    Frame answer = parent.ask(new Frame(Frame.Type.STEP, JSON.writeValueAsBytes(request)));
    return JSON.readValue(answer.content(), StepAnswer.class);
  }

  /** In the worker, on the thread of the task's slot. Blocks for the store. */
  static Frame answer(Frame asked, CommitWindow commit) {
    StepRequest request = JSON.readValue(asked.content(), StepRequest.class);
    StepLine line = StepLine.current();
    StepAnswer answer =
        line == null ? StepAnswer.of(StepAnswer.Verdict.RELEASED) : line.ask(request);
    boolean commits =
        request.verb() == StepRequest.Verb.COMMIT
            && request.names().isEmpty()
            && answer.verdict() == StepAnswer.Verdict.GO_ON;
    if (commits && !commit.open()) {
      answer = StepAnswer.of(StepAnswer.Verdict.RELEASED); // the child is being killed
    }
    return new Frame(Frame.Type.STEPPED, JSON.writeValueAsBytes(answer));
  }
}
