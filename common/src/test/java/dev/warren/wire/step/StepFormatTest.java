package dev.warren.wire.step;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The texts are those of earlier workers and engines, which run during a rollout. */
class StepFormatTest {

  private static final List<StepRecord> STEP =
      List.of(new StepRecord("a", 1, StepRecord.Kind.STEP, "1", null, null, Instant.EPOCH, null));
  private static final Remarks REMARKS =
      new Remarks(List.of("a"), List.of("w"), null, List.of(), null);
  private static final Condition SIGNAL = new Condition(5L, null, "go", null, 0);
  private static final RunClaim CLAIM =
      new RunClaim(new Ticket(1, 2), 2, "t", "w", Instant.EPOCH, 7L, 1, null, "x", 3);
  private static final Write WRITE = new Write(new Writing(1, Map.of("v", "1"), List.of()));
  private static final RecordSteps RECORD = new RecordSteps(List.of("a"), STEP, Remarks.NONE);

  @Test
  void eachRequestKeepsItsJson() throws IOException {
    List<RunRequest> requests =
        Stream.of(
                CLAIM,
                new ReadPage("a"),
                new ReadSlice("a", 12),
                new Commit(),
                WRITE,
                RECORD,
                new RecordSteps(List.of(), List.of(), REMARKS),
                new Suspend(List.of("a"), STEP, SIGNAL, REMARKS),
                new Suspend(
                    List.of(), List.of(), new Condition(null, null, null, "Ag==", 1), Remarks.NONE),
                new Suspend(
                    List.of(),
                    STEP,
                    new Condition(null, null, null, null, 0, Map.of("go", "{}")),
                    Remarks.NONE),
                new Decline("f0", STEP, SIGNAL, REMARKS),
                new Continue(STEP, REMARKS))
            .map(request -> new RunRequest(new UUID(0, 1), new UUID(0, 2), request))
            .toList();
    List<String> texts = textsWith("verb");

    assertThat(requests.stream().map(StepFormat::write)).containsExactlyElementsOf(texts);
    assertThat(texts.stream().map(JsonMapper.shared()::readTree).map(StepRequestReader::read))
        .containsExactlyElementsOf(requests);
  }

  @Test
  void eachAnswerKeepsItsJson() throws IOException {
    record Exchange(StepRequest request, StepAnswer answer) {}
    Grant grant = new Grant("q", 1, 2, 3, 4, null, null, null);
    List<Exchange> exchanges =
        List.of(
            new Exchange(CLAIM, new Granted(grant, new Page(false, STEP, true, List.of("a")))),
            new Exchange(new ReadPage("a"), new Page(true, List.of(), false, List.of())),
            new Exchange(new ReadSlice("a", 0), new Slice(false, "12", true)),
            new Exchange(new ReadSlice("a", 2), new Slice(false, "", false)),
            new Exchange(WRITE, new Written(false, new Writing.Receipt(1, List.of(), null))),
            new Exchange(RECORD, new Done(false, STEP)),
            new Exchange(RECORD, new Done(true, List.of())),
            new Exchange(RECORD, new Refused(false, "why")),
            new Exchange(CLAIM, new Released()),
            new Exchange(CLAIM, new Unfit("why")),
            new Exchange(CLAIM, new Silent("why")));

    assertThat(exchanges)
        .zipSatisfy(
            textsWith("verdict"),
            (one, text) -> {
              assertThat(StepFormat.write(one.answer)).isEqualTo(text);
              assertThat(StepFormat.readAnswer(JsonMapper.shared().readTree(text), one.request))
                  .isEqualTo(one.answer);
            });
  }

  private static List<String> textsWith(String member) throws IOException {
    try (InputStream all =
        Objects.requireNonNull(StepFormatTest.class.getResourceAsStream("step-messages.jsonl"))) {
      return new String(all.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.contains('"' + member + '"'))
          .toList();
    }
  }
}
