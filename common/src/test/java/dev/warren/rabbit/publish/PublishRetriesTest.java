package dev.warren.rabbit.publish;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.time.Backoff;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishRetriesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger declared = new AtomicInteger();

  /**
   * The table of the class: what follows an answer while there is time, and once the timeout has
   * passed. "again" is another attempt.
   */
  @ParameterizedTest(name = "{0}, waits for room: {1}, declares: {2}: {3}, then {4}")
  @CsvSource({
    "FULL,               false, true,  QueueFullException,      QueueFullException",
    "FULL,               true,  true,  again,                   again",
    "UNROUTABLE,         false, true,  again,                   NoSuchQueueException",
    "UNROUTABLE,         true,  false, NoSuchQueueException,    NoSuchQueueException",
    "UNKNOWN,            true,  true,  again,                   OutcomeUnknownException",
    "UNKNOWN FULL,       false, true,  again,                   OutcomeUnknownException",
    "UNKNOWN FULL,       true,  true,  again,                   again",
    "UNKNOWN UNROUTABLE, false, true,  again,                   OutcomeUnknownException",
    "UNKNOWN UNROUTABLE, false, false, OutcomeUnknownException, OutcomeUnknownException",
    "UNKNOWN CLOSED,     false, true,  again,                   OutcomeUnknownException",
    "CLOSED,             true,  true,  again,                   BrokerUnavailableException",
    "BLOCKED,            true,  true,  again,                   BrokerUnavailableException",
    "NOT_WRITTEN,        true,  true,  again,                   BrokerUnavailableException",
    "TOO_LARGE,          true,  true,  EncodingException,       EncodingException",
    "REFUSED,            true,  true,  AccessRefusedException,  AccessRefusedException",
    "BROKEN,             true,  true,  IllegalStateException,   IllegalStateException",
  })
  void eachAnswerIsFollowedByAnotherAttemptOrAFailure(
      String answers, boolean waitsForRoom, boolean declares, String inTime, String late) {
    assertThat(last(answers, retries(waitsForRoom, declares, TIMEOUT), Duration.ZERO))
        .isEqualTo(inTime);
    assertThat(last(answers, retries(waitsForRoom, declares, TIMEOUT), TIMEOUT)).isEqualTo(late);
  }

  @Test
  void anOutageIsAlsoRetriedIfADependentFutureHasWrappedIt() {
    Throwable wrapped = new CompletionException(new BrokerUnavailableException("closed", null));

    assertThat(retries(true, true, TIMEOUT).after(null, wrapped)).isNull();
  }

  @ParameterizedTest
  @CsvSource({"FULL, again", "UNKNOWN, again", "CLOSED, again", "UNKNOWN UNROUTABLE, again"})
  void withoutATimeoutOnlyAMessageThatCannotBeWrittenFails(String answers, String follows) {
    assertThat(last(answers, retries(true, true, null), Duration.ofDays(365))).isEqualTo(follows);
    assertThat(last("TOO_LARGE", retries(true, true, null), Duration.ZERO))
        .isEqualTo("EncodingException");
  }

  @Test
  void aFullQueueRestartsTheTimeoutBecauseTheBrokerHasAnswered() {
    PublishRetries retries = retries(true, true, TIMEOUT);
    now.addAndGet(TIMEOUT.toNanos());
    assertThat(follows("FULL", retries)).isEqualTo("again");

    now.addAndGet(TIMEOUT.toNanos() - 1);

    assertThat(follows("CLOSED", retries)).isEqualTo("again");
  }

  @Test
  void theTimeoutBeginsWithTheFirstAttempt() {
    PublishRetries retries =
        new PublishRetries(policy(false, null, TIMEOUT), Duration.ofSeconds(30), now::get);

    assertThat(retries.after(PublishOutcome.UNKNOWN, null))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("PT30S");
  }

  @Test
  void aMissingQueueIsDeclaredAgainOnceForEachAttempt() {
    PublishRetries retries = retries(true, true, TIMEOUT);

    follows("UNROUTABLE", retries);
    follows("UNROUTABLE", retries);

    assertThat(declared).hasValue(2);
  }

  @Test
  void thePausesGrowAndTheLastAttemptIsAtTheTimeout() {
    PublishRetries retries = retries(true, true, Duration.ofMillis(250));

    assertThat(retries.pause()).isEqualTo(Duration.ofMillis(100));
    assertThat(retries.pause()).isEqualTo(Duration.ofMillis(200));
    assertThat(retries.pause()).isEqualTo(Duration.ofMillis(250));
  }

  private PublishRetries retries(
      boolean waitsForRoom, boolean declares, @Nullable Duration timeout) {
    return new PublishRetries(
        policy(waitsForRoom, declares ? declared::incrementAndGet : null, timeout),
        Duration.ZERO,
        now::get);
  }

  private static PublishRetries.Policy policy(
      boolean waitsForRoom, @Nullable Runnable redeclare, @Nullable Duration timeout) {
    return new PublishRetries.Policy(
        "queue",
        waitsForRoom,
        redeclare,
        timeout,
        new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1)));
  }

  /** What follows the last answer, which comes after some time. */
  private String last(String answers, PublishRetries retries, Duration before) {
    String follows = "";
    String[] names = answers.split(" ");
    for (int i = 0; i < names.length; i++) {
      if (i == names.length - 1) {
        now.addAndGet(before.toNanos());
      }
      follows = follows(names[i], retries);
    }
    return follows;
  }

  private static String follows(String answer, PublishRetries retries) {
    Throwable why = Answers.of(answer).handle(retries::after).join();
    return why == null ? "again" : why.getClass().getSimpleName();
  }
}
