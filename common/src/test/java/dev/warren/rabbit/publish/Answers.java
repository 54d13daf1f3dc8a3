package dev.warren.rabbit.publish;

import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EncodingException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What the broker answers to attempts to publish a message, one after the other. */
public final class Answers {

  private final Deque<String> coming;

  /**
   * @param names of outcomes, or CLOSED, NOT_WRITTEN, BLOCKED, TOO_LARGE, REFUSED, BROKEN; with
   *     blanks between
   */
  public Answers(String names) {
    this.coming = new ArrayDeque<>(List.of(names.split(" ")));
  }

  /** The answer to the next attempt. */
  public CompletableFuture<PublishOutcome> next() {
    return of(coming.remove());
  }

  /** One answer. */
  public static CompletableFuture<PublishOutcome> of(String name) {
    return switch (name) {
      case "CLOSED", "NOT_WRITTEN" ->
          CompletableFuture.failedFuture(new BrokerUnavailableException(name, false));
      case "BLOCKED" ->
          CompletableFuture.failedFuture(new BrokerUnavailableException("blocked", true));
      case "TOO_LARGE" -> CompletableFuture.failedFuture(new EncodingException("too large", null));
      case "REFUSED" -> CompletableFuture.failedFuture(new AccessRefusedException("no", null));
      case "BROKEN" -> CompletableFuture.failedFuture(new IllegalStateException("a bug"));
      default -> CompletableFuture.completedFuture(PublishOutcome.valueOf(name));
    };
  }
}
