package dev.warren.client.submit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.warren.Callbacks;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenSettings;
import dev.warren.client.result.CallbackRunner;
import dev.warren.client.result.PendingResult;
import dev.warren.client.result.ResultReader;
import dev.warren.event.SentEvents;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.publish.Answers;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a caller of {@code applyAsync} gets for each answer of the broker. */
class SubmissionTest {

  private static final Duration NO_TIME = Duration.ofNanos(1);

  private final WireFormat wire = new WireFormat(10_000);
  private final WireMessage message =
      wire.writeTask(TaskMessage.of("id", "task", List.of(), Map.of()).replyingTo("replies"));

  @AutoClose private final CallbackRunner runner = new CallbackRunner(Duration.ofSeconds(10));

  private final PoolContext warren = mock(PoolContext.class);
  private final Broker broker = mock(Broker.class);
  private final TaskSender sender = mock(TaskSender.class);
  private final ScheduledExecutorService timer = mock(ScheduledExecutorService.class);
  private final Deque<Runnable> scheduled = new ArrayDeque<>();
  private PendingResult<Object> handle;

  @BeforeEach
  void connect() {
    when(warren.broker()).thenReturn(broker);
    when(warren.timer()).thenReturn(timer);
    when(warren.events()).thenReturn(mock(SentEvents.class));
    when(warren.isReplyQueueDeclared("replies")).thenReturn(true);
    when(timer.schedule(any(Runnable.class), anyLong(), any()))
        .thenAnswer(call -> {
          scheduled.add(call.getArgument(0));
          return null;
        });
    handle =
        new PendingResult<>(
            "id",
            "task",
            wire.mapper().constructType(Object.class),
            new ResultReader(wire),
            Callbacks.none(),
            runner,
            ids -> {});
  }

  /** Each answer of the broker follows one attempt; what comes after the last shows in the end. */
  @ParameterizedTest(name = "{0}, waits for room: {1}, declares: {2}, time left: {3}: {4}")
  @CsvSource({
    "ACCEPTED,             false, true,  false, accepted",
    "FULL,                 false, true,  true,  QueueFullException",
    "FULL FULL ACCEPTED,   true,  true,  false, accepted",
    "UNROUTABLE ACCEPTED,  false, true,  true,  accepted",
    "UNROUTABLE,           false, true,  false, NoSuchQueueException",
    "UNROUTABLE,           false, false, true,  NoSuchQueueException",
    "UNKNOWN ACCEPTED,     false, true,  true,  accepted",
    "UNKNOWN,              false, true,  false, OutcomeUnknownException",
    "UNKNOWN FULL ACCEPTED,false, true,  true,  accepted",
    "UNKNOWN UNROUTABLE,   false, false, true,  OutcomeUnknownException",
    "CLOSED ACCEPTED,      false, true,  true,  accepted",
    "CLOSED,               false, true,  false, BrokerUnavailableException",
    "BLOCKED ACCEPTED,     false, true,  true,  accepted",
    "BLOCKED,              true,  true,  false, BrokerUnavailableException",
    "NOT_WRITTEN ACCEPTED, false, true,  true,  accepted",
    "NOT_WRITTEN,          true,  true,  false, BrokerUnavailableException",
    "TOO_LARGE,            true,  true,  true,  EncodingException",
    "REFUSED,              true,  true,  true,  AccessRefusedException",
    "BROKEN,               true,  true,  true,  WarrenException",
  })
  void eachAnswerHasItsEnd(
      String answers, boolean waitsForRoom, boolean declares, boolean timeLeft, String end) {
    submit(answers, waitsForRoom, declares, timeLeft ? Duration.ofDays(1) : NO_TIME);

    assertThat(end()).isEqualTo(end);
    assertThat(scheduled).isEmpty();
    verify(sender, times(answers.split(" ").length)).send(anyString(), any(WireMessage.class));
  }

  @Test
  void aQueueThatIsMissingIsDeclaredAgainIfItIsThePools() {
    submit("UNROUTABLE ACCEPTED", false, true, Duration.ofDays(1));

    verify(broker, atLeastOnce()).redeclare("queue");
  }

  @Test
  void aQueueOfOthersIsNotDeclared() {
    submit("UNROUTABLE", false, false, Duration.ofDays(1));

    verify(broker, never()).redeclare(anyString());
  }

  @Test
  void aTaskIsPublishedOnlyOnceItsReplyFindsAQueue() {
    when(warren.isReplyQueueDeclared("replies")).thenReturn(false, true);

    submit("ACCEPTED", false, true, Duration.ofDays(1));

    assertThat(end()).isEqualTo("accepted");
  }

  @Test
  void aTaskThatWasCancelledMeanwhileIsNotPublishedAgain() {
    when(broker.settings())
        .thenReturn(WarrenSettings.defaults().withPublishTimeout(Duration.ofDays(1)));
    when(sender.send(anyString(), any(WireMessage.class))).thenReturn(Answers.of("CLOSED"));
    submission(false, true).publish();

    handle.cancel();
    scheduled.remove().run();

    verify(sender, times(1)).send(anyString(), any(WireMessage.class));
  }

  @Test
  void aTaskThatIsToBePublishedAgainAfterTheWarrenWasClosedFails() {
    when(timer.schedule(any(Runnable.class), anyLong(), any()))
        .thenThrow(new RejectedExecutionException());

    submit("CLOSED", false, true, Duration.ofDays(1));

    assertThat(end()).isEqualTo(PoolClosedException.class.getSimpleName());
  }

  private void submit(
      String answers, boolean waitsForRoom, boolean declares, Duration publishTimeout) {
    when(broker.settings())
        .thenReturn(WarrenSettings.defaults().withPublishTimeout(publishTimeout));
    Answers coming = new Answers(answers);
    when(sender.send(anyString(), any(WireMessage.class))).thenAnswer(call -> coming.next());
    submission(waitsForRoom, declares).publish();
    while (!scheduled.isEmpty()) {
      scheduled.remove().run();
    }
  }

  private Submission submission(boolean waitsForRoom, boolean declares) {
    return new Submission(warren, sender, "queue", declares, handle, message, waitsForRoom);
  }

  private String end() {
    if (handle.hasEnded()) {
      return handle.future().handle((value, failure) -> failure.getClass().getSimpleName()).join();
    }
    return handle.acceptance().isDone() ? "accepted" : "pending";
  }
}
