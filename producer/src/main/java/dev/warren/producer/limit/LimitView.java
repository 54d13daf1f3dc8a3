package dev.warren.producer.limit;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.flow.FlowReads;
import dev.warren.engine.flow.Limit;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A limit and its use.
 *
 * @param admitted tasks that hold a permit: they run, or wait for a slot
 * @param waiting tasks under this limit that are due and not admitted
 * @param closedUntil present while the limit waits for its next token, or a task has closed it
 * @param beforePause has the {@code concurrent} that a 0 has replaced; empty if there was no bound
 */
@JsonInclude(Include.NON_NULL)
record LimitView(
    String name,
    @JsonUnwrapped RuleView total,
    @Nullable RuleView perKey,
    int admitted,
    long waiting,
    @Nullable Instant closedUntil,
    @Nullable RuleView beforePause) {

  /** The total of a limit, or its part for each key. */
  @JsonInclude(Include.NON_NULL)
  record RuleView(@Nullable Integer concurrent, @Nullable String rate, @Nullable Integer burst) {

    static RuleView of(Limit.Rule rule) {
      return new RuleView(rule.concurrent(), rule.rate(), rule.burst());
    }
  }

  static LimitView of(String name, FlowReads.Use use) {
    Limit.Rule perKey = use.limit().perKey();
    Limit.Rule beforePause = use.limit().beforePause();
    return new LimitView(
        name,
        RuleView.of(use.limit().total()),
        perKey.equals(Limit.Rule.NONE) ? null : RuleView.of(perKey),
        use.admitted(),
        use.waiting(),
        use.closedUntil(),
        beforePause == null ? null : RuleView.of(beforePause));
  }
}
