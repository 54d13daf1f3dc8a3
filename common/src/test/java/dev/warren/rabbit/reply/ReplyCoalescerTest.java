package dev.warren.rabbit.reply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.CoalescedReplies;
import dev.warren.wire.codec.WireMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplyCoalescerTest {

  private record Published(
      String queue, WireMessage message, CompletableFuture<PublishOutcome> outcome) {

    List<String> ids() {
      return CoalescedReplies.is(message)
          ? CoalescedReplies.read(message).stream().map(WireMessage::correlationId).toList()
          : List.of(String.valueOf(message.correlationId()));
    }
  }

  private static final Duration LONGEST = Duration.ofSeconds(3);

  private final List<Published> published = new ArrayList<>();
  private final List<String> told = new ArrayList<>();
  private long nanos;
  private final ReplyCoalescer lanes =
      new ReplyCoalescer(
          new ReplyCoalescer.Thrift("store"::equals, null),
          (queue, message) -> {
            Published one = new Published(queue, message, new CompletableFuture<>());
            published.add(one);
            return one.outcome();
          },
          new ReplyCoalescer.Watch() {
            @Override
            public void isOverdue(String queue) {
              told.add(queue + " is overdue");
            }

            @Override
            public void isLate(String queue) {
              told.add(queue + " is late");
            }
          },
          () -> nanos);

  @Test
  void aReplyAloneGoesAtOnceAndAsItIs() {
    WireMessage reply = reply("a");

    lanes.publish("q", reply, true);

    assertThat(published).extracting(Published::message).containsExactly(reply);
  }

  @Test
  void aFailureToPublishHoldsUpNoneThatComesAfter() {
    List<String> calls = new ArrayList<>();
    ReplyCoalescer failing =
        new ReplyCoalescer(
            new ReplyCoalescer.Thrift("store"::equals, null),
            (queue, message) -> {
              calls.add(String.valueOf(message.correlationId()));
              throw new OutOfMemoryError("test");
            },
            new ReplyCoalescer.Watch() {
              @Override
              public void isOverdue(String queue) {}

              @Override
              public void isLate(String queue) {}
            },
            () -> 0);

    CompletableFuture<PublishOutcome> first = failing.publish("q", reply("a"), true);
    CompletableFuture<PublishOutcome> second = failing.publish("q", reply("b"), true);

    assertThat(first).isCompletedExceptionally();
    assertThat(second).isCompletedExceptionally();
    assertThat(calls).containsExactly("a", "b");
  }

  @Test
  void toAStoreAllButTheFirstShareAMessage() {
    List.of("a", "b", "c").forEach(id -> lanes.publish("store", reply(id), true));

    published.get(0).outcome().complete(PublishOutcome.ACCEPTED);

    assertThat(published)
        .extracting(Published::ids)
        .containsExactly(List.of("a"), List.of("b", "c"));
  }

  @Test
  void repliesThatAreGivenTogetherShareTheFirstMessage() {
    lanes.together(() -> List.of("a", "b").forEach(id -> lanes.publish("store", reply(id), true)));

    assertThat(published).extracting(Published::ids).containsExactly(List.of("a", "b"));
  }

  @Test
  void aFewGoAtOnce() {
    fill("q");

    assertThat(published).hasSize(ReplyCoalescer.AT_ONCE).allMatch(one -> one.ids().size() == 1);
  }

  @Test
  void thoseThatBecomeReadyMeanwhileGoTogetherAfterAConfirm() {
    fill("q");
    lanes.publish("q", reply("b"), true);
    lanes.publish("q", reply("c"), true);
    assertThat(published).hasSize(ReplyCoalescer.AT_ONCE);

    published.get(1).outcome().complete(PublishOutcome.ACCEPTED);

    assertThat(last().ids()).containsExactly("b", "c");
  }

  @Test
  void whatComesWhileManyAreOnTheirWayWaitsForThem() {
    fill("q");
    IntStream.range(0, 50).forEach(i -> lanes.publish("q", reply("b" + i), true));
    confirm(0, ReplyCoalescer.AT_ONCE);

    lanes.publish("q", reply("c"), true);
    lanes.publish("q", reply("d"), true);
    assertThat(last().ids()).hasSize(50);
    last().outcome().complete(PublishOutcome.ACCEPTED);

    assertThat(last().ids()).containsExactly("c", "d");
  }

  @Test
  void noneIsSettledBeforeItsOwnMessageIs() {
    CompletableFuture<PublishOutcome> first = lanes.publish("q", reply("a"), true);
    fill("q");
    CompletableFuture<PublishOutcome> second = lanes.publish("q", reply("b"), true);

    published.get(0).outcome().complete(PublishOutcome.ACCEPTED);
    assertThat(first).isCompletedWithValue(PublishOutcome.ACCEPTED);
    assertThat(second).isNotDone();

    last().outcome().complete(PublishOutcome.UNKNOWN);
    assertThat(second).isCompletedWithValue(PublishOutcome.UNKNOWN);
  }

  @Test
  void aMessageThatCannotBeSentFailsItsRepliesAndHoldsUpNoOthers() {
    CompletableFuture<PublishOutcome> first = lanes.publish("q", reply("a"), true);
    fill("q");
    CompletableFuture<PublishOutcome> second = lanes.publish("q", reply("b"), true);

    published.get(0).outcome().completeExceptionally(new IllegalStateException("away"));

    assertThat(first).isCompletedExceptionally();
    last().outcome().complete(PublishOutcome.ACCEPTED);
    assertThat(second).isCompletedWithValue(PublishOutcome.ACCEPTED);
  }

  @Test
  void callersDoNotWaitForEachOther() {
    fill("q");
    lanes.publish("q", reply("a"), true);
    lanes.publish("other", reply("b"), true);

    assertThat(last().queue()).isEqualTo("other");
  }

  @Test
  void whatIsLargeOrWouldBreakALineGoesAlone() {
    fill("q");
    lanes.publish("q", message("b", "x".repeat(100_000)), true);
    lanes.publish("q", message("c", "{\n}"), true);

    assertThat(published).hasSize(ReplyCoalescer.AT_ONCE + 2);
  }

  @Test
  void aMessageHasABoundedNumberOfReplies() {
    fill("q");
    IntStream.range(0, 250).forEach(i -> lanes.publish("q", reply("r" + i), true));

    for (int i = 0; i < published.size(); i++) {
      published.get(i).outcome().complete(PublishOutcome.ACCEPTED);
    }

    assertThat(published.subList(ReplyCoalescer.AT_ONCE, published.size()))
        .extracting(one -> one.ids().size())
        .containsExactly(100, 100, 50);
  }

  @Test
  void whoDoesNotUnderstandSeveralGetsEachAtOnce() {
    fill("q");
    lanes.publish("q", reply("a"), false);
    lanes.publish("q", reply("b"), false);

    assertThat(published)
        .hasSize(ReplyCoalescer.AT_ONCE + 2)
        .allMatch(one -> one.ids().size() == 1);
  }

  @Test
  void whatIsNotConfirmedForTooLongIsUnknownWithAllThatWaitBehindIt() {
    CompletableFuture<PublishOutcome> first = lanes.publish("q", reply("a"), true);
    CompletableFuture<PublishOutcome> alone = lanes.publish("q", reply("b"), false);
    fill("q");
    CompletableFuture<PublishOutcome> waiting = lanes.publish("q", reply("c"), true);

    nanos += LONGEST.toNanos();
    lanes.expire(LONGEST);

    assertThat(List.of(first, alone, waiting))
        .allSatisfy(one -> assertThat(one).isCompletedWithValue(PublishOutcome.UNKNOWN));
    assertThat(told).containsExactly("q is overdue");
  }

  @Test
  void anotherQueueIsNotOverdueWithIt() {
    lanes.publish("q", reply("a"), true);
    nanos += LONGEST.toNanos() / 2;
    CompletableFuture<PublishOutcome> other = lanes.publish("other", reply("b"), true);
    nanos += LONGEST.toNanos() / 2;

    lanes.expire(LONGEST);

    assertThat(other).isNotDone();
  }

  @Test
  void aConfirmThatComesLateTellsThatItsQueueIsBack() {
    lanes.publish("q", reply("a"), true);
    nanos += LONGEST.toNanos();
    lanes.expire(LONGEST);

    published.get(0).outcome().complete(PublishOutcome.ACCEPTED);

    assertThat(told).containsExactly("q is overdue", "q is late");
  }

  @Test
  void whatWasOverdueTakesNoPlaceOfThoseThatComeAfter() {
    fill("q");
    nanos += LONGEST.toNanos();
    lanes.expire(LONGEST);
    lanes.publish("q", reply("a"), true);
    published.get(0).outcome().complete(PublishOutcome.ACCEPTED);

    fill("q");

    assertThat(published).hasSize(2 * ReplyCoalescer.AT_ONCE);
  }

  /** As many as go at once, and are on their way then with those before. */
  private void fill(String queue) {
    IntStream.range(0, ReplyCoalescer.AT_ONCE)
        .forEach(i -> lanes.publish(queue, reply("f" + i), true));
  }

  private Published last() {
    return published.get(published.size() - 1);
  }

  private void confirm(int from, int to) {
    published.subList(from, to).stream()
        .map(Published::outcome)
        .toList() // more are published meanwhile
        .forEach(outcome -> outcome.complete(PublishOutcome.ACCEPTED));
  }

  private static WireMessage reply(String id) {
    return message(id, "{}");
  }

  private static WireMessage message(String id, String body) {
    return new WireMessage(
        "application/json", "utf-8", id, null, Map.of(), body.getBytes(StandardCharsets.UTF_8));
  }
}
