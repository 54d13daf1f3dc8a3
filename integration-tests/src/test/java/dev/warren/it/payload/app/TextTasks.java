package dev.warren.it.payload.app;

import dev.warren.Chain;
import dev.warren.Group;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.List;
import java.util.Locale;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** The tasks of {@link Texts}. */
@Component
public class TextTasks implements Texts {

  @Override
  public String append(String text, String more) {
    return text + more;
  }

  @Override
  public String upper(String text) {
    return text.toUpperCase(Locale.ROOT);
  }

  @Override
  public String join(List<String> parts, String between) {
    return String.join(between, parts);
  }

  @Override
  @Task(maxRetries = 1, backoff = "1ms")
  public String failUntil(String text, int attempt) {
    if (TaskContext.current().attempt() < attempt) {
      throw new IllegalStateException("not yet");
    }
    return text;
  }

  @Override
  public String replaced(String text) {
    return TaskContext.current()
        .replaceWith(
            Chain.of(CALLS.call(texts -> texts.upper(text)))
                .then(CALLS, (texts, upper) -> texts.append(upper, text)));
  }

  @Override
  public List<String> spread(String text) {
    return TaskContext.current()
        .replaceWith(
            Group.of(
                List.of(
                    CALLS.call(texts -> texts.upper(text)),
                    CALLS.call(texts -> texts.append(text, "!")))));
  }

  @Override
  public int size(int[] numbers) {
    return numbers.length;
  }

  /** Declines the order "bad" as carelessly as applications do. */
  @Override
  @Task(maxRetries = 1, backoff = "1ms")
  public Card charge(String order, String pin, Card card) {
    if (order.equals("bad")) {
      LoggerFactory.getLogger("payments").warn("declining pin {}", pin);
      throw new IllegalStateException("declined " + card);
    }
    return new Card(
        card.holder() + " " + pin.hashCode() + " " + card.number().hashCode(), card.number());
  }
}
