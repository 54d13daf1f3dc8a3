package dev.warren.worker.settle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.rabbit.connection.QueueState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ReplyQueueChecksTest {

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger asked = new AtomicInteger();
  private final CountDownLatch answer = new CountDownLatch(1);
  private volatile QueueState state = QueueState.GONE;

  @AutoClose private final ReplyQueueChecks checks = new ReplyQueueChecks(this::ask, nanos::get);

  private QueueState ask(String queue) throws InterruptedException {
    asked.incrementAndGet();
    answer.await();
    if (queue.equals("silent")) {
      throw new IllegalStateException("the broker is away");
    }
    return state;
  }

  @Test
  void thatAQueueIsGoneIsBelievedForAWhile() throws Exception {
    answer.countDown();
    get(checks.check("q"));

    assertThat(get(checks.check("q"))).isEqualTo(QueueState.GONE);
    assertThat(asked).hasValue(1);

    nanos.addAndGet(ReplyQueueChecks.BELIEVED.toNanos());
    get(checks.check("q"));
    assertThat(asked).hasValue(2);
  }

  @Test
  void thatItsNodeIsDownIsNotBelievedForLonger() throws Exception {
    answer.countDown();
    state = QueueState.UNAVAILABLE;
    get(checks.check("q"));
    state = QueueState.THERE;

    assertThat(get(checks.check("q"))).isEqualTo(QueueState.THERE);
  }

  @Test
  void thoseWhoAskMeanwhileShareOneAnswer() throws Exception {
    CompletableFuture<QueueState> first = checks.check("q");
    CompletableFuture<QueueState> second = checks.check("q");
    answer.countDown();

    assertThat(get(first)).isEqualTo(get(second));
    assertThat(asked).hasValue(1);
  }

  @Test
  void aBrokerThatDoesNotAnswerTellsNothing() {
    answer.countDown();

    assertThat(checks.check("silent")).failsWithin(10, TimeUnit.SECONDS);
  }

  private static QueueState get(CompletableFuture<QueueState> check) throws Exception {
    return check.get(10, TimeUnit.SECONDS);
  }
}
