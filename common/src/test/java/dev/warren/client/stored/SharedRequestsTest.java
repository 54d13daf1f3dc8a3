package dev.warren.client.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.wire.CoalescedReplies;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

class SharedRequestsTest implements SharedRequests.Line {

  private final List<List<String>> messages = new ArrayList<>();
  private final List<CompletableFuture<?>> publishes = new ArrayList<>();
  private final List<Runnable> timeouts = new ArrayList<>();
  private final SharedRequests requests = new SharedRequests(this);

  @Override
  public void request(WireMessage message, CompletableFuture<?> until) {
    assertThat(message.replyTo()).isEqualTo("answers");
    messages.add(
        (CoalescedReplies.is(message) ? CoalescedReplies.read(message) : List.of(message))
            .stream().map(WireMessage::correlationId).toList());
    publishes.add(until);
  }

  @Override
  public void after(Duration time, CompletableFuture<?> unless, Runnable action) {
    timeouts.add(action);
  }

  /** One that is shut down, so that nothing gathers. */
  @Override
  public ScheduledExecutorService timer() {
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    timer.shutdown();
    return timer;
  }

  private CompletableFuture<String> ask(String id, int bytes) {
    CompletableFuture<String> answer = new CompletableFuture<>();
    requests.send(
        new WireMessage("application/json", "utf-8", id, "answers", Map.of(), new byte[bytes]),
        answer);
    return answer;
  }

  private void ask(String... ids) {
    for (String id : ids) {
      var _ = ask(id, 1);
    }
  }

  @Test
  void requestsThatArriveBeforeAnAnswerShareTheNextMessage() {
    CompletableFuture<String> first = ask("a", 1);
    ask("b", "c");
    assertThat(messages).containsExactly(List.of("a"));

    first.complete("done");

    assertThat(messages).containsExactly(List.of("a"), List.of("b", "c"));
  }

  @Test
  void anEngineThatDoesNotAnswerHoldsUpOthersOnlyBriefly() {
    ask("a", "b");

    timeouts.get(0).run();

    assertThat(messages).containsExactly(List.of("a"), List.of("b"));
  }

  @Test
  void aRequestWhoseCallerHasGivenUpIsNotSent() {
    CompletableFuture<String> first = ask("a", 1);
    ask("b", 1).completeExceptionally(new IllegalStateException("too late"));
    ask("c");

    first.complete("done");

    assertThat(messages).containsExactly(List.of("a"), List.of("c"));
  }

  @Test
  void aMessageThatCannotBeSentFailsEachOfItsRequests() {
    CompletableFuture<String> first = ask("a", 1);
    List<CompletableFuture<String>> others = List.of(ask("b", 1), ask("c", 1));
    first.complete("done");
    ask("d");
    IllegalStateException why = new IllegalStateException("no broker");

    publishes.get(1).completeExceptionally(why);

    assertThat(others).allSatisfy(answer -> assertThatThrownBy(answer::join).cause().isSameAs(why));
    assertThat(messages).last().isEqualTo(List.of("d"));
  }

  @Test
  void messagesStaySmall() {
    CompletableFuture<String> first = ask("a", 1);
    for (String id : List.of("b", "c", "d")) {
      var _ = ask(id, 100_000);
    }
    var _ = ask("huge", 2_000_000);

    first.complete("done");

    assertThat(messages)
        .containsExactly(List.of("a"), List.of("huge"), List.of("b", "c"), List.of("d"));
  }
}
