package dev.warren.worker.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Released;
import dev.warren.wire.step.StepFormat;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.Commit;
import dev.warren.worker.execute.CommitWindow;
import dev.warren.worker.step.StepLine;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/** Relays the requests of a durable task in a child to its worker, which asks the store. */
record StepFrames(ParentConnection parent, WireFormat wire, WarrenTelemetry telemetry)
    implements StepLine {
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final UUID ANY = new UUID(0, 0); // the worker names the task and the run

  /** In the child. The journal of a run asks one thing at a time. */
  @Override
  public StepAnswer ask(StepRequest request) {
    String json = StepFormat.write(new RunRequest(ANY, ANY, request));
    Frame answer = parent.ask(new Frame(Frame.Type.STEP, json.getBytes(UTF_8)));
    return StepFormat.readAnswer(JSON.readTree(answer.content()), request);
  }

  /** In the worker, on the thread of the task's slot. Blocks for the store. */
  static Frame answer(Frame asked, CommitWindow commit) {
    StepRequest request = StepFormat.readRequest(JSON.readTree(asked.content())).request();
    StepLine line = StepLine.current();
    StepAnswer answer = line == null ? new Released() : line.ask(request);
    if (request instanceof Commit && answer.goesOn() && !commit.open()) {
      answer = new Released(); // the child is being killed
    }
    return new Frame(Frame.Type.STEPPED, StepFormat.write(answer).getBytes(UTF_8));
  }
}
