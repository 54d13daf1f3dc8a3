package dev.warren.wire.step;

import static dev.warren.wire.step.StepRequestReader.areThere;
import static dev.warren.wire.step.StepRequestReader.require;

import dev.warren.wire.step.StepAnswer.Done;
import dev.warren.wire.step.StepAnswer.Grant;
import dev.warren.wire.step.StepAnswer.Granted;
import dev.warren.wire.step.StepAnswer.Page;
import dev.warren.wire.step.StepAnswer.Refused;
import dev.warren.wire.step.StepAnswer.Released;
import dev.warren.wire.step.StepAnswer.Silent;
import dev.warren.wire.step.StepAnswer.Slice;
import dev.warren.wire.step.StepAnswer.Unfit;
import dev.warren.wire.step.StepAnswer.Written;
import dev.warren.wire.step.StepRequest.Change;
import dev.warren.wire.step.StepRequest.Commit;
import dev.warren.wire.step.StepRequest.Condition;
import dev.warren.wire.step.StepRequest.Continue;
import dev.warren.wire.step.StepRequest.Decline;
import dev.warren.wire.step.StepRequest.ReadPage;
import dev.warren.wire.step.StepRequest.ReadSlice;
import dev.warren.wire.step.StepRequest.RecordSteps;
import dev.warren.wire.step.StepRequest.Remarks;
import dev.warren.wire.step.StepRequest.RunClaim;
import dev.warren.wire.step.StepRequest.Suspend;
import dev.warren.wire.step.StepRequest.Write;
import dev.warren.wire.step.Writing.Receipt;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The JSON of requests and answers. Workers and engines of different releases exchange it. */
public final class StepFormat {

  private static final JsonMapper JSON = JsonMapper.shared();

  /** An engine refuses a verb that it does not know, and the run asks again. */
  private enum Verb {
    CLAIM,
    PAGE,
    RECORD,
    COMMIT,
    SUSPEND,
    RACE,
    DECLINE,
    SLICE,
    CONTINUE,
    WRITE
  }

  private enum Verdict {
    GO_ON,
    CANCELLED,
    RELEASED,
    UNFIT,
    SILENT
  }

  private record Request(
      Verb verb,
      UUID task,
      UUID run,
      @Nullable RunClaim claim,
      List<String> names,
      List<StepRecord> steps,
      @Nullable Condition condition,
      @Nullable Remarks remarks,
      @Nullable Writing writing) {}

  private record Answer(
      Verdict verdict,
      @Nullable Grant grant,
      List<StepRecord> steps,
      boolean hasMore,
      @Nullable String detail,
      @Nullable List<String> loose,
      @Nullable Receipt receipt) {}

  private StepFormat() {}

  public static String write(RunRequest asked) {
    return switch (asked.request()) {
      case RunClaim _ -> write(asked, Verb.CLAIM, List.of(), null);
      case ReadPage(String after) -> write(asked, Verb.PAGE, List.of(after), null);
      case ReadSlice(String step, int at) -> write(asked, Verb.SLICE, List.of(step, "" + at), null);
      case Commit _ -> write(asked, Verb.COMMIT, List.of(), null);
      case Write _ -> write(asked, Verb.WRITE, List.of(), null);
      case RecordSteps it -> write(asked, Verb.RECORD, it.replaced(), null);
      case Suspend(var replaced, _, var until, _) ->
          write(asked, until.racesSeveral() ? Verb.RACE : Verb.SUSPEND, replaced, until);
      case Decline it -> write(asked, Verb.DECLINE, List.of(it.hash()), it.condition());
      case Continue _ -> write(asked, Verb.CONTINUE, List.of(), null);
    };
  }

  private static String write(
      RunRequest asked, Verb verb, List<String> names, @Nullable Condition condition) {
    StepRequest request = asked.request();
    return JSON.writeValueAsString(
        new Request(
            verb,
            asked.task(),
            asked.run(),
            request instanceof RunClaim claim ? claim : null,
            names,
            request instanceof Change it ? it.steps() : List.of(),
            condition,
            request instanceof Change it && !it.remarks().equals(Remarks.NONE)
                ? it.remarks()
                : null,
            request instanceof Write(Writing writing) ? writing : null));
  }

  /** Refuses only what fits no case. {@link StepRequestReader} checks the contents. */
  public static RunRequest readRequest(JsonNode json) {
    Request it = JSON.treeToValue(json, Request.class);
    require(
        it != null && areThere(it.verb, it.task, it.run, it.names, it.steps),
        "a verb, a task, a run, names and steps");
    require(areThere(it.names.toArray()), "valid names");
    Remarks remarks = Objects.requireNonNullElse(it.remarks, Remarks.NONE);
    StepRequest request =
        switch (it.verb) {
          case CLAIM -> needed(it.claim, "a claim");
          case PAGE -> new ReadPage(name(it, "the name at which the page begins"));
          case SLICE -> {
            require(
                it.names.size() == 2 && it.names.get(1).matches("[0-9]{1,9}"),
                "a name and an offset");
            yield new ReadSlice(it.names.get(0), Integer.parseInt(it.names.get(1)));
          }
          case COMMIT -> new Commit();
          case WRITE -> new Write(needed(it.writing, "values and pieces"));
          case RECORD -> new RecordSteps(it.names, it.steps, remarks);
          case SUSPEND, RACE ->
              new Suspend(it.names, it.steps, needed(it.condition, "a condition"), remarks);
          case DECLINE ->
              new Decline(
                  name(it, "the hash of the signal"),
                  it.steps,
                  needed(it.condition, "a condition"),
                  remarks);
          case CONTINUE -> new Continue(it.steps, remarks);
        };
    return new RunRequest(it.task, it.run, request);
  }

  private static String name(Request request, String what) {
    return needed(request.names.isEmpty() ? null : request.names.getFirst(), what);
  }

  private static <T> T needed(@Nullable T member, String what) {
    require(member != null, what);
    return Objects.requireNonNull(member);
  }

  public static String write(StepAnswer answer) {
    Verdict owns = answer.isCancelled() ? Verdict.CANCELLED : Verdict.GO_ON;
    return JSON.writeValueAsString(
        switch (answer) {
          case Granted(Grant grant, Page it) ->
              new Answer(owns, grant, it.steps(), it.hasMore(), null, it.loose(), null);
          case Page it -> new Answer(owns, null, it.steps(), it.hasMore(), null, it.loose(), null);
          case Slice it -> new Answer(owns, null, List.of(), it.hasMore(), it.text(), null, null);
          case Written it -> new Answer(owns, null, List.of(), false, null, null, it.receipt());
          case Done it -> new Answer(owns, null, it.ended(), false, null, null, null);
          case Refused it -> detailed(owns, it.why());
          case Released _ -> detailed(Verdict.RELEASED, null);
          case Unfit(String why) -> detailed(Verdict.UNFIT, why);
          case Silent(String why) -> detailed(Verdict.SILENT, why);
        });
  }

  private static Answer detailed(Verdict verdict, @Nullable String detail) {
    return new Answer(verdict, null, List.of(), false, detail, null, null);
  }

  /** Only the request tells the last slice of a value from a refusal. */
  public static StepAnswer readAnswer(JsonNode json, StepRequest request) {
    Answer it = JSON.treeToValue(json, Answer.class);
    return switch (it.verdict) {
      case RELEASED -> new Released();
      case UNFIT -> new Unfit(String.valueOf(it.detail));
      case SILENT -> new Silent(String.valueOf(it.detail));
      case GO_ON, CANCELLED -> toOwner(it, it.verdict == Verdict.CANCELLED, request);
    };
  }

  private static StepAnswer toOwner(Answer it, boolean isCancelled, StepRequest request) {
    List<String> loose = Objects.requireNonNullElse(it.loose, List.of());
    Page page = new Page(isCancelled, it.steps, it.hasMore, loose);
    return switch (request) {
      case RunClaim _, ReadPage _, Commit _ ->
          it.grant == null ? page : new Granted(it.grant, page);
      case ReadSlice _ -> new Slice(isCancelled, Objects.toString(it.detail, ""), it.hasMore);
      case Write _ when it.receipt != null -> new Written(isCancelled, it.receipt);
      case Write _, Change _ ->
          it.detail == null ? new Done(isCancelled, it.steps) : new Refused(isCancelled, it.detail);
    };
  }
}
