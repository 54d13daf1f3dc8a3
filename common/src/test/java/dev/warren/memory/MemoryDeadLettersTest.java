package dev.warren.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.transport.DeadLetter;
import dev.warren.transport.DeadLetters;
import dev.warren.wire.codec.WireMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemoryDeadLettersTest {

  private final List<String> requeued = new ArrayList<>();
  private final MemoryDeadLetters letters =
      new MemoryDeadLetters((queue, message) -> {
        if ("bad".equals(message.correlationId())) {
          throw new NoSuchQueueException(queue);
        }
        requeued.add(String.valueOf(message.correlationId()));
      });

  @Test
  void aRequeueThatFailsLosesNoLetter() {
    List.of("first", "bad", "last").forEach(id -> add(id, 1));

    DeadLetters.Moved moved = letters.requeueAll("q", 10, any -> true, any -> true);

    assertThat(moved.messages()).isEqualTo(1);
    assertThat(moved.failure()).isInstanceOf(NoSuchQueueException.class);
    assertThatThrownBy(() -> letters.requeue("q", all().getFirst().key(), null))
        .isInstanceOf(NoSuchQueueException.class);
    assertThat(requeued).containsExactly("first");
    assertThat(all()).map(one -> one.message().correlationId()).containsExactly("bad", "last");
  }

  @Test
  void onlyTheLettersThatAreThereCountTowardsTheBound() {
    add("dropped", 3 << 20);
    letters.dropAll("q", 1, any -> true);
    List.of("a", "b", "c").forEach(id -> add(id, 3 << 20));

    assertThat(all()).map(one -> one.message().correlationId()).containsExactly("b", "c");
  }

  private void add(String id, int bytes) {
    letters.add(
        "q", new WireMessage("application/json", null, id, null, Map.of(), new byte[bytes]));
  }

  private List<DeadLetter> all() {
    return letters.list("q", 10, 0, any -> true);
  }
}
