package dev.warren.engine.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.flow.FlowReads;
import dev.warren.engine.flow.Gate;
import dev.warren.engine.flow.KeyLimits;
import dev.warren.engine.flow.Limit;
import dev.warren.engine.flow.LimitBody;
import dev.warren.engine.flow.LimitHistory;
import dev.warren.engine.flow.Limits;
import dev.warren.engine.request.RequestBinder;
import dev.warren.wire.OptionRules;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.Turn;
import dev.warren.wire.codec.OneLine;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Shows and changes limits, and the numbers that single keys have under them. */
public record LimitsApi(
    Limits limits, KeyLimits keys, FlowReads reads, RequestBinder binder, Clock clock) {

  private static final int MAX_BACKLOGS = 50;

  /**
   * A limit and its use.
   *
   * @param admitted tasks that hold a permit: they run, or wait for a slot
   * @param waiting tasks under this limit that are due and not admitted
   * @param closedUntil present while the limit waits for its next token, or a task has closed it
   * @param beforePause has the {@code concurrent} that a 0 has replaced; empty if there was no
   *     bound
   */
  @JsonInclude(Include.NON_NULL)
  public record LimitView(
      String name,
      @JsonUnwrapped RuleView total,
      @Nullable RuleView perKey,
      int admitted,
      long waiting,
      @Nullable Instant closedUntil,
      @Nullable RuleView beforePause,
      PresentView present) {

    /**
     * What a limit allows now. Its own numbers are the ceiling.
     *
     * @param concurrent absent for any number, as is {@code perSecond}
     * @param why {@code ceiling}, {@code lowered} after a refusal, or {@code probing} while no task
     *     has got through since one
     * @param history the changes of the last hour; only in the view of one limit
     */
    @JsonInclude(Include.NON_NULL)
    public record PresentView(
        @Nullable Integer concurrent,
        @Nullable Double perSecond,
        String why,
        @Nullable Instant refusedAt,
        @Nullable List<LimitHistory.LimitValue> history) {

      static PresentView of(Gate.Value value, @Nullable List<LimitHistory.LimitValue> history) {
        String why =
            value.refusedAt() == null
                ? "ceiling"
                : value.closedSince() == null ? "lowered" : "probing";
        return new PresentView(
            value.concurrent(), value.perSecond(), why, value.refusedAt(), history);
      }
    }

    /** The total of a limit, or its part for each key. */
    @JsonInclude(Include.NON_NULL)
    public record RuleView(
        @Nullable Integer concurrent, @Nullable String rate, @Nullable Integer burst) {

      static RuleView of(Limit.Rule rule) {
        return new RuleView(rule.concurrent(), rule.rate(), rule.burst());
      }
    }

    static LimitView of(
        String name, FlowReads.Use use, @Nullable List<LimitHistory.LimitValue> history) {
      Limit.Rule perKey = use.limit().perKey();
      Limit.Rule beforePause = use.limit().beforePause();
      return new LimitView(
          name,
          RuleView.of(use.limit().total()),
          perKey.equals(Limit.Rule.NONE) ? null : RuleView.of(perKey),
          use.admitted(),
          use.waiting(),
          use.closedUntil(),
          beforePause == null ? null : RuleView.of(beforePause),
          PresentView.of(use.value(), history));
    }
  }

  /** A key with its own numbers. */
  public record KeyLimitView(String key, @JsonUnwrapped LimitView.RuleView own) {}

  /**
   * A page, sorted by key.
   *
   * @param next the cursor of the next page; null if this is the last one
   */
  public record KeyLimitsView(List<KeyLimitView> keys, @Nullable String next) {}

  /** Up to 50 keys, those with the most waiting tasks first. */
  public record KeysView(List<FlowReads.KeyBacklog> keys) {}

  /** Returns the refusal of a name that no limit has. */
  public static RefusalException unknown(String name) {
    return new RefusalException(
        Refusal.LIMIT_NOT_FOUND,
        "no limit has the name '%s'; put the limit first, or set warren.limits.%1$s"
            .formatted(OneLine.of(name)));
  }

  public boolean exists(String name) {
    return Turn.NAME.matcher(name).matches() && limits.hasLimit(name);
  }

  /** Returns all limits, by name. */
  public List<LimitView> list() {
    return reads.uses(clock.instant()).entrySet().stream()
        .map(one -> LimitView.of(one.getKey(), one.getValue(), null))
        .toList();
  }

  /** A limit with the entity tag of its numbers. */
  public record Tagged(LimitView view, String tag) {}

  /** Returns a limit, and refuses a name that none has. */
  public Tagged get(String name) {
    FlowReads.Use use = reads.uses(clock.instant()).get(name);
    if (use == null) {
      throw unknown(name);
    }
    return new Tagged(LimitView.of(name, use, reads.history(name)), use.limit().entityTag());
  }

  /** Creates or replaces a limit from a {@link LimitBody}. Returns whether it is new. */
  public boolean put(ApiCaller by, String name, JsonNode limit) {
    boolean isNew = limits.put(name, LimitBody.read(name, limit, binder), by.expected());
    by.changed("limit.put", name, limit.toString());
    return isNew;
  }

  /** Deletes a limit, which frees its tasks. Returns whether it existed. */
  public boolean delete(ApiCaller by, String name) {
    boolean existed = Turn.NAME.matcher(name).matches() && limits.delete(name, by.expected());
    if (existed) {
      by.changed("limit.delete", name, "");
    }
    return existed;
  }

  /** Returns the keys that have their own numbers under a limit. */
  public KeyLimitsView listKeys(String name, @Nullable String cursor, int size) {
    String after =
        Objects.toString(Cursor.read(cursor, words -> requireKey(String.join(" ", words))), "");
    if (!exists(name)) {
      throw unknown(name);
    }
    Cursor.Page<KeyLimits.OfKey> page =
        Cursor.pageByText(keys.list(name, after, size + 1), size, last -> Cursor.of(last.key()));
    return new KeyLimitsView(
        page.entries().stream()
            .map(one -> new KeyLimitView(one.key(), LimitView.RuleView.of(one.rule())))
            .toList(),
        page.next());
  }

  /** Returns a text that may be a key, and refuses any other. Never blocks. */
  public static String requireKey(@Nullable String key) {
    if (key == null || !OptionRules.TEXT.matcher(key).matches()) {
      throw RefusalException.invalid("key", OptionRules.TEXT_RULE);
    }
    return key;
  }

  /** Returns the own numbers of a key. */
  public Optional<LimitView.RuleView> findKey(String name, String key) {
    return keys.find(name, key).map(LimitView.RuleView::of);
  }

  /** Gives a key the numbers of a {@link LimitBody.PerKeyBody}. */
  public KeyLimitView putKey(ApiCaller by, String name, String key, JsonNode numbers) {
    Limit.Rule rule = LimitBody.readOfKey(key, numbers, binder);
    if (!Turn.NAME.matcher(name).matches() || !keys.put(name, key, rule)) {
      throw unknown(name);
    }
    by.changed("limit.put", name, "key " + key + " " + numbers);
    return new KeyLimitView(key, LimitView.RuleView.of(rule));
  }

  /** Takes a key's own numbers away. Returns whether it had some. */
  public boolean deleteKey(ApiCaller by, String name, String key) {
    boolean existed = keys.delete(name, key);
    if (existed) {
      by.changed("limit.delete", name, "key " + key);
    }
    return existed;
  }

  /** Returns the keys with the most waiting tasks, under one limit or under any. */
  public KeysView backlogs(@Nullable String under, boolean onlyStopped) {
    return new KeysView(reads.longest(under, onlyStopped, MAX_BACKLOGS));
  }
}
