package dev.warren.producer.deadletter;

import dev.warren.transport.DeadLetter;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses dead letters.
 *
 * @param reason the code of their reason, or null for any
 * @param task the name of their task, or null for any
 */
record LetterFilter(@Nullable String reason, @Nullable String task)
    implements Predicate<DeadLetter> {

  @Override
  public boolean test(DeadLetter letter) {
    return (reason == null || reason.equals(DeadLetterView.reason(letter.message())))
        && (task == null || task.equals(DeadLetterView.task(letter.message())));
  }

  /** The filter for people, such as {@code reason:worker-lost task:mail.send}. */
  @Override
  public String toString() {
    return Stream.of(reason == null ? "" : "reason:" + reason, task == null ? "" : "task:" + task)
        .filter(term -> !term.isEmpty())
        .collect(Collectors.joining(" "));
  }
}
