package dev.warren.producer.deadletter;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;

/**
 * The oldest dead letters of several queues.
 *
 * @param busy the queues whose dead letters are missing, because another call or a consumer uses
 *     them
 * @param more the queues that have further matches
 */
public record FoundLettersView(
    List<FoundLetterView> messages, List<String> busy, List<String> more) {

  /** A dead letter of one of several queues. */
  public record FoundLetterView(String queue, @JsonUnwrapped DeadLetterView letter) {}
}
