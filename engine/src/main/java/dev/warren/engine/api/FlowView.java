package dev.warren.engine.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.warren.engine.task.Flow;
import dev.warren.schedule.DurationText;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options of flow control, as they are posted; these are members of the options. */
@JsonInclude(Include.NON_EMPTY)
public record FlowView(
    @Nullable String key,
    @Nullable Integer weight,
    @Nullable Integer cost,
    @Schema(oneOf = {Boolean.class, String.class}) @Nullable Object inOrder,
    @Nullable List<String> limits,
    @Nullable UniqueView unique,
    @Nullable DebounceView debounce) {

  /** Without a key, the arguments count. */
  @JsonInclude(Include.NON_NULL)
  public record UniqueView(@Nullable String key, @Nullable String until, @Nullable String within) {

    static UniqueView of(Flow.Uniqueness unique) {
      return unique.within() == null
          ? new UniqueView(unique.key(), unique.untilStarted() ? "started" : "finished", null)
          : new UniqueView(unique.key(), null, DurationText.of(unique.within()));
    }
  }

  /** A series of calls that runs once. */
  public record DebounceView(String key, String quiet, String longest) {}

  static FlowView of(Flow flow) {
    Flow.Debounce series = flow.debounce();
    return new FlowView(
        flow.key(),
        flow.weight() == 1 ? null : flow.weight(),
        flow.cost(),
        switch (flow.order()) {
          case NONE -> null;
          case LOOSE -> true;
          case STRICT -> "strict";
        },
        flow.limits(),
        flow.unique() == null ? null : UniqueView.of(flow.unique()),
        series == null
            ? null
            : new DebounceView(
                series.key(), DurationText.of(series.quiet()), DurationText.of(series.longest())));
  }
}
