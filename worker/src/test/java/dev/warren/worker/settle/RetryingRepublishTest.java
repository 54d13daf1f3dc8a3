package dev.warren.worker.settle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Envelope;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.rabbit.publish.PublishOutcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What becomes of a message that a worker publishes for a delivery, for each answer. */
class RetryingRepublishTest {

  private final ScheduledExecutorService timer = mock(ScheduledExecutorService.class);
  private final Deque<Runnable> scheduled = new ArrayDeque<>();
  private final AtomicInteger declared = new AtomicInteger();
  private final Channel channel = mock(Channel.class);
  private Delivery delivery;

  @BeforeEach
  void deliver() {
    when(channel.isOpen()).thenReturn(true);
    when(channel.getConnection()).thenReturn(TestDeliveries.connection());
    when(timer.schedule(any(Runnable.class), anyLong(), any()))
        .thenAnswer(call -> {
          scheduled.add(call.getArgument(0));
          return null;
        });
    delivery =
        new Delivery(
            channel,
            null,
            new Envelope(1, false, "", "queue"),
            new BasicProperties.Builder().headers(Map.of("id", "t-1")).build(),
            new byte[0],
            TestDeliveries.origin("queue", false, 1));
  }

  /** Each answer of the broker follows one attempt; what comes after the last shows in the end. */
  @ParameterizedTest(name = "{0}: {1} for a queue of its own, {2} for that of others")
  @CsvSource({
    "ACCEPTED,                   accepted,               accepted",
    "FULL FULL ACCEPTED,         accepted,               accepted",
    "UNKNOWN UNKNOWN ACCEPTED,   accepted,               accepted",
    "AWAY AWAY ACCEPTED,         accepted,               accepted",
    "BLOCKED BLOCKED ACCEPTED,   accepted,               accepted",
    "UNROUTABLE ACCEPTED,        accepted,               NoSuchQueueException",
    "UNKNOWN UNROUTABLE ACCEPTED,accepted,               NoSuchQueueException",
    "TOO_LARGE,                  EncodingException,      EncodingException",
    "REFUSED,                    AccessRefusedException, AccessRefusedException",
    "BROKEN,                     IllegalStateException,  IllegalStateException",
  })
  void eachAnswerHasItsEnd(String answers, String own, String others) {
    assertThat(
            end(
                RetryingRepublish.keep(
                    delivery, publish(answers), declared::incrementAndGet, timer)))
        .isEqualTo(own);
    assertThat(end(RetryingRepublish.to("others", delivery, publish(answers), timer)))
        .isEqualTo(others);
    assertThat(declared).hasValue(answers.contains("UNROUTABLE") ? 1 : 0);
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aCopyIsNotPublishedOnceTheBrokerDeliversTheTaskItself(CapturedOutput log) {
    when(channel.isOpen()).thenReturn(false);

    CompletableFuture<Void> end =
        RetryingRepublish.requeue(delivery, publish(""), declared::incrementAndGet, timer);

    assertThat(end).isNotDone();
    assertThat(delivery.done()).isCompleted();
    assertThat(log.getAll()).contains("task t-1", "channel has closed").doesNotContain("Gave up");
  }

  @Test
  void whatMustNotBeLostIsPublishedForAWhileAfterTheChannelDied() {
    when(channel.isOpen()).thenReturn(false);

    assertThat(end(RetryingRepublish.keep(delivery, publish("AWAY ACCEPTED"), () -> {}, timer)))
        .isEqualTo("accepted");
  }

  @Test
  void theDeliveryIsLeftToTheBrokerWhenTheWorkerStops() {
    when(timer.schedule(any(Runnable.class), anyLong(), any()))
        .thenThrow(new RejectedExecutionException());

    CompletableFuture<Void> end =
        RetryingRepublish.keep(delivery, publish("FULL"), () -> {}, timer);

    assertThat(end).isNotDone();
    assertThat(delivery.done()).isCompleted();
  }

  private static Supplier<CompletableFuture<PublishOutcome>> publish(String answers) {
    Deque<String> coming = new ArrayDeque<>(List.of(answers.split(" ")));
    return () -> answer(coming.remove());
  }

  private static CompletableFuture<PublishOutcome> answer(String name) {
    return switch (name) {
      case "AWAY" -> CompletableFuture.failedFuture(new BrokerUnavailableException("away", false));
      case "BLOCKED" ->
          CompletableFuture.failedFuture(new BrokerUnavailableException("blocked", true));
      case "TOO_LARGE" -> CompletableFuture.failedFuture(new EncodingException("too large", null));
      case "REFUSED" -> CompletableFuture.failedFuture(new AccessRefusedException("no", null));
      case "BROKEN" -> CompletableFuture.failedFuture(new IllegalStateException("a bug"));
      default -> CompletableFuture.completedFuture(PublishOutcome.valueOf(name));
    };
  }

  private String end(CompletableFuture<Void> published) {
    while (!scheduled.isEmpty()) {
      scheduled.remove().run();
    }
    return published.isDone()
        ? published
            .handle((done, e) -> e == null ? "accepted" : e.getClass().getSimpleName())
            .join()
        : "pending";
  }
}
