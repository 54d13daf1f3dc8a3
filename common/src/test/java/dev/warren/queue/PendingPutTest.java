package dev.warren.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.warren.QueueSettings;
import dev.warren.WarrenException;
import dev.warren.WarrenException.QueueClosedException;
import dev.warren.WarrenSettings;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.publish.Answers;
import dev.warren.rabbit.publish.ConfirmedPublisher;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.time.Deadline;
import dev.warren.wire.WireFormat;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a caller of {@code put} and {@code offer} gets for each answer of the broker. */
class PendingPutTest {

  private static final Duration LONG = Duration.ofDays(1);
  private static final Duration NO_TIME = Duration.ofNanos(1);

  private final WireFormat wire = new WireFormat(10_000);
  private final Broker broker = mock(Broker.class);
  private final ConfirmedPublisher publisher = mock(ConfirmedPublisher.class);
  private final QueueChannel channel = mock(QueueChannel.class);
  private final CountDownLatch closed = new CountDownLatch(1);

  @BeforeEach
  void connect() {
    when(broker.publisher()).thenReturn(publisher);
  }

  /** Each answer of the broker follows one attempt; what comes after the last shows in the end. */
  @ParameterizedTest(name = "{0}, room is waited for: {1}, time left: {2}: {3}")
  @CsvSource({
    "ACCEPTED,              false, false, accepted",
    "FULL,                  false, true,  full",
    "FULL FULL ACCEPTED,    true,  false, accepted",
    "UNROUTABLE ACCEPTED,   false, true,  accepted",
    "UNROUTABLE,            true,  false, NoSuchQueueException",
    "UNKNOWN ACCEPTED,      false, true,  accepted",
    "UNKNOWN,               true,  false, OutcomeUnknownException",
    "UNKNOWN FULL,          false, true,  OutcomeUnknownException",
    "UNKNOWN FULL ACCEPTED, true,  true,  accepted",
    "CLOSED ACCEPTED,       false, true,  accepted",
    "CLOSED,                true,  false, BrokerUnavailableException",
    "BLOCKED ACCEPTED,      false, true,  accepted",
    "BLOCKED,               true,  false, BrokerUnavailableException",
    "TOO_LARGE,             true,  true,  EncodingException",
    "REFUSED,               true,  true,  AccessRefusedException",
    "BROKEN,                true,  true,  WarrenException",
  })
  void eachAnswerHasItsEnd(String answers, boolean waitsForRoom, boolean timeLeft, String end)
      throws InterruptedException {
    PendingPut put = put(answers, waitsForRoom ? LONG : Duration.ZERO, timeLeft ? LONG : NO_TIME);

    assertThat(end(put)).isEqualTo(end);
    verify(publisher, times(answers.split(" ").length)).publish(anyString(), any(), any());
  }

  @Test
  void aQueueThatIsMissingIsDeclaredAgain() throws InterruptedException {
    put("UNROUTABLE ACCEPTED", Duration.ZERO, LONG).run();

    verify(channel).redeclare();
  }

  @Test
  void aCallThatWaitsForRoomEndsWhenTheQueueIsClosed() {
    PendingPut put = put("FULL ACCEPTED", LONG, LONG);
    when(publisher.publish(anyString(), any(), any()))
        .thenAnswer(call -> {
          closed.countDown();
          return Answers.of("FULL");
        });

    assertThatThrownBy(put::run).isInstanceOf(QueueClosedException.class);
  }

  @Test
  void aCallThatWasInterruptedGoesOnWithTheSameAnswer() throws InterruptedException {
    CompletableFuture<PublishOutcome> answer = new CompletableFuture<>();
    PendingPut put = put("ACCEPTED", Duration.ZERO, LONG);
    when(publisher.publish(anyString(), any(), any())).thenReturn(answer);
    Thread.currentThread().interrupt();
    assertThatThrownBy(put::run).isInstanceOf(InterruptedException.class);

    answer.complete(PublishOutcome.ACCEPTED);

    assertThat(put.run()).isTrue();
    verify(publisher, times(1)).publish(anyString(), any(), any());
  }

  private PendingPut put(String answers, Duration room, Duration publishTimeout) {
    when(broker.settings())
        .thenReturn(WarrenSettings.defaults().withPublishTimeout(publishTimeout));
    Answers coming = new Answers(answers);
    when(publisher.publish(anyString(), any(), any())).thenAnswer(call -> coming.next());
    ItemQueue queue =
        new ItemQueue("items", QueueSettings.AS_IT_IS, wire.mapper().constructType(Integer.class));
    return new PendingPut(broker, queue, channel, closed, wire.writeItem(1), Deadline.in(room));
  }

  private static String end(PendingPut put) throws InterruptedException {
    try {
      return put.run() ? "accepted" : "full";
    } catch (WarrenException e) {
      return e.getClass().getSimpleName();
    }
  }
}
