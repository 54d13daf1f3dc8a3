package dev.warren.rabbit.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.GetResponse;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenSettings;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.HeldLetters;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.publish.Answers;
import dev.warren.rabbit.publish.ConfirmedPublisher;
import dev.warren.transport.DeadLetter;
import dev.warren.transport.DeadLetters;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which messages stay in a dead-letter queue after each call. The queue is a list in memory. */
class RabbitDeadLettersTest {

  private static final String DEAD = "jobs.dead";

  private final Deque<String> ready = new ArrayDeque<>(List.of("a", "b", "c"));
  private final TreeMap<Long, String> unacknowledged = new TreeMap<>();
  private final Channel channel = mock(Channel.class);
  private final ConfirmedPublisher publisher = mock(ConfirmedPublisher.class);
  private final Broker broker = mock(Broker.class);
  private final DeadLetters letters = new RabbitDeadLetters(broker);
  private long lastTag;

  @BeforeEach
  void connect() throws IOException {
    BrokerLink link = mock(BrokerLink.class);
    Connection connection = mock(Connection.class);
    when(broker.settings()).thenReturn(WarrenSettings.defaults());
    when(broker.publisher()).thenReturn(publisher);
    when(broker.consuming()).thenReturn(link);
    when(broker.heldLetters()).thenReturn(new HeldLetters());
    when(link.connection()).thenReturn(connection);
    when(connection.createChannel()).thenReturn(channel);
    when(publisher.publishCopy(any(), any(), any(), any())).thenCallRealMethod();
    when(publisher.largestProperties()).thenReturn(100_000);
    when(channel.queueDeclarePassive(DEAD))
        .thenAnswer(call ->
            new AMQP.Queue.DeclareOk.Builder().queue(DEAD).messageCount(ready.size()).build());
    when(channel.messageCount(DEAD)).thenAnswer(call -> (long) ready.size());
    when(channel.basicGet(DEAD, false)).thenAnswer(call -> get());
    doAnswer(call -> unacknowledged.remove(call.<Long>getArgument(0)))
        .when(channel)
        .basicAck(anyLong(), eq(false));
    doAnswer(
            call -> {
              returnUnacknowledged();
              return null;
            })
        .when(channel)
        .basicNack(0, true, true);
  }

  @Test
  void listingShowsTheOldestMessagesAndLeavesAllInTheirOrder() {
    assertThat(letters.list("jobs", 2, 0, all -> true))
        .extracting(DeadLetter::messageId)
        .containsExactly("a", "b");
    assertThat(ready).containsExactly("a", "b", "c");
  }

  @Test
  void droppingRemovesOnlyTheMessageWithTheKey() {
    assertThat(letters.drop("jobs", key(1))).isTrue();
    assertThat(letters.drop("jobs", "no such key")).isFalse();
    assertThat(ready).containsExactly("a", "c");
  }

  @Test
  void droppingManyRemovesTheOldestMatchesUpToTheLimit() {
    assertThat(letters.dropAll("jobs", 1, letter -> !"a".equals(letter.messageId())))
        .isEqualTo(new DeadLetters.Moved(1, 2, null));
    assertThat(ready).containsExactly("a", "c");
  }

  @Test
  void aRequeuedMessageIsRemovedOnceItsCopyIsConfirmed() {
    brokerAnswers("ACCEPTED");

    assertThat(letters.requeue("jobs", key(0), null)).isTrue();
    assertThat(ready).containsExactly("b", "c");
  }

  @ParameterizedTest
  @CsvSource({
    "FULL,       BrokerUnavailableException",
    "UNKNOWN,    BrokerUnavailableException",
    "BLOCKED,    BrokerUnavailableException",
    "UNROUTABLE, NoSuchQueueException",
  })
  void aMessageIsNotAcknowledgedIfItsCopyIsNotConfirmed(String answer, String failure)
      throws IOException {
    brokerAnswers(answer);
    String key = key(0);

    assertThatThrownBy(() -> letters.requeue("jobs", key, null))
        .extracting(e -> e.getClass().getSimpleName())
        .isEqualTo(failure);
    verify(channel, never()).basicAck(anyLong(), anyBoolean());
    verify(channel, times(2)).basicNack(0, true, true); // after each call
  }

  @Test
  void requeuingManyKeepsOnlyTheMessagesWhoseCopiesAreNotConfirmed() {
    brokerAnswers("ACCEPTED UNKNOWN ACCEPTED");

    DeadLetters.Moved moved = letters.requeueAll("jobs", 10, letter -> true, letter -> true);

    assertThat(moved.messages()).isEqualTo(2);
    assertThat(moved.left()).isEqualTo(1);
    assertThat(moved.failure()).isInstanceOf(BrokerUnavailableException.class);
    assertThat(ready).containsExactly("b");
  }

  @Test
  void aTaskThatIsDeadLetteredAgainAtOnceIsRequeuedOnlyOnce() {
    when(publisher.publish(eq("jobs.due"), any(), any()))
        .thenAnswer(call -> {
          ready.add("again");
          return Answers.of("ACCEPTED");
        });

    assertThat(letters.requeueAll("jobs", 10, letter -> true, letter -> true).messages())
        .isEqualTo(3);
    assertThat(ready).containsExactly("again", "again", "again");
  }

  @Test
  void aSecondCallForTheSameQueueIsRefusedWhileTheFirstRuns() {
    assertThatThrownBy(() -> letters.list("jobs", 1, 0, letter -> letters.drop("jobs", "key")))
        .isInstanceOf(DeadLetters.BusyException.class);
  }

  private String key(int index) {
    return letters.list("jobs", 10, 0, all -> true).get(index).key();
  }

  private void brokerAnswers(String names) {
    Answers answers = new Answers(names);
    when(publisher.publish(eq("jobs.due"), any(), any())).thenAnswer(call -> answers.next());
  }

  private @Nullable GetResponse get() {
    String id = ready.poll();
    if (id == null) {
      return null;
    }
    unacknowledged.put(++lastTag, id);
    return new GetResponse(
        new Envelope(lastTag, false, "", DEAD),
        new BasicProperties.Builder().messageId(id).build(),
        new byte[0],
        ready.size());
  }

  private void returnUnacknowledged() {
    unacknowledged.descendingMap().values().forEach(ready::addFirst);
    unacknowledged.clear();
  }
}
