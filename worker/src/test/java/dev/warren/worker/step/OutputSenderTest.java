package dev.warren.worker.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.wire.WireFormat;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Refused;
import dev.warren.wire.step.StepAnswer.Written;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.Write;
import dev.warren.wire.step.Writing;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class OutputSenderTest {
  private static final UUID ORIGIN = new UUID(0, 1);

  private final List<Writing> sent = new CopyOnWriteArrayList<>();

  private OutputSender sender(Function<Writing, StepAnswer> store) {
    return new OutputSender(
        new StepLine() {
          @Override
          public StepAnswer ask(StepRequest request) {
            Writing writing = ((Write) request).writing();
            sent.add(writing);
            return store.apply(writing);
          }

          @Override
          public WireFormat wire() {
            throw new AssertionError("nothing is compared");
          }
        });
  }

  private static StepAnswer taken(Writing all) {
    return new Written(false, new Writing.Receipt(all.pieces().size(), List.of(), null));
  }

  @Test
  void chunksShareRequestsThatAreCutByTheirSizeInAMessage() {
    OutputSender sender = sender(OutputSenderTest::taken);
    List<String> chunks =
        IntStream.range(0, 5_000)
            .mapToObj(i -> '"' + "\\\"€".repeat(i % 500 == 0 ? 10_000 : 1) + i + '"')
            .toList();

    for (int i = 0; i < chunks.size(); i++) {
      sender.append(this, () -> ORIGIN, "s", i, chunks.get(i));
    }
    sender.close();

    assertThat(
            sent.stream()
                .flatMap(one -> one.pieces().stream())
                .flatMap(piece -> piece.chunks().stream()))
        .containsExactlyElementsOf(chunks);
    assertThat(sent)
        .hasSizeLessThan(chunks.size() / 10)
        .allMatch(one -> JsonMapper.shared().writeValueAsBytes(one).length <= Writing.MOST_BYTES);
  }

  @Test
  void theTaskLearnsWhyItsChunksAreNotStoredAndMayGoOnWithoutThem() {
    OutputSender sender = sender(all -> new Refused(false, "upgrade all engines"));
    sender.append(this, () -> ORIGIN, "s", 0, "1");

    assertThatThrownBy(sender::flush).hasMessageContaining("upgrade all engines");
    assertThatThrownBy(() -> sender.publish("v", "1")).hasMessageContaining("upgrade all engines");
    sender.flush();
    assertThat(sent).hasSize(1);
  }
}
