package dev.warren.client.submit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Chain;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MessagesTest {

  private static final TaskCall<String> CALL = TaskRef.of("t", String.class).with();

  private final WireFormat wire = new WireFormat(10_000);

  static Stream<TaskCall<String>> callsAtTheEndsOfTime() {
    return Stream.of(
        CALL.notBefore(Instant.MAX),
        CALL.notBefore(Instant.MIN),
        CALL.expiresAt(Instant.MAX),
        CALL.expiresAt(Instant.MIN),
        CALL.countdown(Duration.ofSeconds(Long.MAX_VALUE)),
        CALL.countdown(Duration.ofSeconds(Long.MIN_VALUE)),
        CALL.timeLimit(Duration.ofSeconds(Long.MAX_VALUE)),
        CALL.softTimeLimit(Duration.ofSeconds(Long.MAX_VALUE)));
  }

  @ParameterizedTest
  @MethodSource("callsAtTheEndsOfTime")
  void anyMomentAndDurationOfACallReachesTheWorker(TaskCall<String> call) {
    WireMessage message = wire.writeTask(Messages.of("i", call, wire.clock()));
    TaskMessage read = wire.readTask(message).value();

    assertThat(read).isNotNull();
    assertThat(read.eta() == null).isEqualTo(wire.clock().eta(call) == null);
    assertThat(read.expires() == null).isEqualTo(call.expires() == null);
    Chain.Link link = Chain.of(CALL).then(call).links().get(1);
    assertThat(Messages.following("i", link, "q", "r").options()).isNotEmpty();
  }

  @Test
  void aTimeLimitOfNothingIsRefusedWhereItIsGiven() {
    assertThatThrownBy(() -> CALL.timeLimit(Duration.ZERO))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> CALL.softTimeLimit(Duration.ofSeconds(-1)))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
