package dev.warren.rabbit.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doThrow;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.rabbit.connection.FakeBroker;
import dev.warren.rabbit.connection.FakeBroker.FakeChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the broker's answers to a publish mean. */
class ConfirmedPublisherTest {

  private static final long PATIENCE_SECONDS = 20;

  @AutoClose private final FakeBroker broker = new FakeBroker();

  @AutoClose
  private final ConfirmedPublisher publisher =
      new ConfirmedPublisher(broker.link, Duration.ofDays(1), broker.link.leaderless());

  private FakeChannel channel;

  @BeforeEach
  void connect() throws Exception {
    broker.link.start();
    channel = broker.channel();
    broker.link.keepOpen(connection -> {}).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  @Test
  void anAckIsAccepted() throws Exception {
    CompletableFuture<PublishOutcome> outcome = publish();

    channel.ack(channel.written(), false);

    assertThat(end(outcome)).isEqualTo("ACCEPTED");
  }

  @Test
  void anAckOfSeveralAcceptsThemAllAndNoMore() throws Exception {
    CompletableFuture<PublishOutcome> first = publish();
    CompletableFuture<PublishOutcome> second = publish();
    CompletableFuture<PublishOutcome> third = publish();
    channel.written();
    long upTo = channel.written();
    channel.written();

    channel.ack(upTo, true);

    assertThat(end(first)).isEqualTo("ACCEPTED");
    assertThat(end(second)).isEqualTo("ACCEPTED");
    assertThat(third).isNotDone();
  }

  @Test
  void aNackIsAFullQueue() throws Exception {
    CompletableFuture<PublishOutcome> outcome = publish();

    channel.nack(channel.written());

    assertThat(end(outcome)).isEqualTo("FULL");
  }

  @Test
  void aNackOfAQueueThatIsNotFullIsWhatItsJudgeSays() throws Exception {
    publisher.judgeNacks(queue -> CompletableFuture.completedFuture(PublishOutcome.UNKNOWN));
    CompletableFuture<PublishOutcome> outcome = publish();

    channel.nack(channel.written());

    assertThat(end(outcome)).isEqualTo("UNKNOWN");
  }

  @Test
  void aReturnedMessageIsUnroutableAlthoughItIsAckedAfterwards() throws Exception {
    CompletableFuture<PublishOutcome> outcome = publish();

    channel.returnUnroutable(channel.written());

    assertThat(end(outcome)).isEqualTo("UNROUTABLE");
  }

  @Test
  void aChannelThatClosesLeavesWhatIsInFlightUnknownAndIsReplaced() throws Exception {
    CompletableFuture<PublishOutcome> outcome = publish();
    channel.written();

    channel.close();

    assertThat(end(outcome)).isEqualTo("UNKNOWN");
    channel = broker.channel();
    broker.link.keepOpen(connection -> {}).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    CompletableFuture<PublishOutcome> next = publish();
    channel.ack(channel.written(), false);
    assertThat(end(next)).isEqualTo("ACCEPTED");
  }

  @Test
  void aWriteThatFailsMidwayIsUnknown() throws Exception {
    writingThrows(new IOException("broken pipe"));

    assertThat(end(publish())).isEqualTo("UNKNOWN");
  }

  @Test
  void aMessageThatWasNotWrittenIsRefused() throws Exception {
    writingThrows(new AlreadyClosedException(new ShutdownSignalException(true, false, null, null)));

    assertThat(end(publish())).isEqualTo("BrokerUnavailableException");
  }

  @Test
  void aBlockedConnectionRefusesAtOnceUntilItIsUnblocked() throws Exception {
    broker.block("low on memory");

    assertThat(publish())
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .havingCause()
        .isInstanceOfSatisfying(
            BrokerUnavailableException.class, e -> assertThat(e.isBlocked()).isTrue())
        .withMessageContaining("low on memory");

    broker.unblock();
    CompletableFuture<PublishOutcome> outcome = publish();
    channel.ack(channel.written(), false);
    assertThat(end(outcome)).isEqualTo("ACCEPTED");
  }

  @Test
  void aMessageWhoseHeadersFitIntoNoFrameIsNotWritten() {
    BasicProperties large =
        new BasicProperties.Builder().headers(Map.of("large", "x".repeat(200_000))).build();

    assertThat(publisher.publish("queue", large, new byte[0]))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .havingCause()
        .isInstanceOf(EncodingException.class);
  }

  @Test
  void closingLeavesWhatIsInFlightUnknownAndRefusesWhatComesLater() throws Exception {
    CompletableFuture<PublishOutcome> inFlight = publish();
    channel.written();

    publisher.close();

    assertThat(end(inFlight)).isEqualTo("UNKNOWN");
    assertThat(end(publish())).isEqualTo("BrokerUnavailableException");
  }

  private CompletableFuture<PublishOutcome> publish() {
    return publisher.publish("queue", new BasicProperties(), new byte[0]);
  }

  private void writingThrows(Exception failure) throws IOException {
    doThrow(failure)
        .when(channel.mock)
        .basicPublish(anyString(), anyString(), anyBoolean(), any(), any());
  }

  private static String end(CompletableFuture<PublishOutcome> outcome) throws Exception {
    return outcome
        .handle((@Nullable PublishOutcome said, @Nullable Throwable failure) ->
            failure == null ? String.valueOf(said) : failure.getClass().getSimpleName())
        .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }
}
