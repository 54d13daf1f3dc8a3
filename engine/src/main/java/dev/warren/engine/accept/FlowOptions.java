package dev.warren.engine.accept;

import dev.warren.engine.flow.FlowRules;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.TaskOptions;
import dev.warren.schedule.DurationText;
import dev.warren.wire.ArrivalCipher;
import dev.warren.wire.OptionRules;
import dev.warren.wire.Turn;
import dev.warren.wire.TurnRule;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.OneLine;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads the members of {@link OptionsBody} that belong to flow control. */
record FlowOptions(FieldErrors errors) {

  private static final String AT = "/options/";

  static Flow read(OptionsBody body, FieldErrors errors) {
    FlowOptions reader = new FlowOptions(errors);
    if (body.debounce() != null
        && (body.unique() != null || body.eta() != null || body.countdown() != null)) {
      errors.add(AT + "debounce", "excludes unique, eta and countdown");
    }
    return new Flow(
        body.key() == null ? "" : reader.key(body.key(), "key"),
        Objects.requireNonNullElse(body.weight(), 1),
        body.inOrder() == null ? Flow.Order.NONE : reader.order(body.inOrder()),
        body.limits() == null ? List.of() : reader.limits(body.limits()),
        body.unique() == null ? null : reader.unique(body.unique()),
        body.debounce() == null ? null : reader.debounce(body.debounce()),
        body.cost());
  }

  /** Adds what the task's code declares, and checks what depends on that. */
  static TaskOptions completed(
      TaskOptions options, @Nullable Turn declared, FlowRules rules, FieldErrors errors) {
    Flow flow = declared == null ? options.flow() : options.flow().with(declared);
    for (String limit : flow.limits()) {
      if (!Turn.NAME.matcher(limit).matches() || !rules.hasLimit(limit)) {
        errors.add(
            options.flow().limits().contains(limit) ? AT + "limits" : "/task",
            "needs a limit, but " + FlowRules.unknown(OneLine.of(limit)));
      } else if (flow.cost() != null) {
        long max = rules.maxCost(limit, flow.key(), flow.cost());
        if (flow.cost() > max) {
          errors.add(
              AT + "cost",
              "is %d, but limit '%s' never allows more than %d at once; split the task, or raise that limit's rate or burst"
                  .formatted(flow.cost(), limit, max));
        }
      }
    }
    if (flow.order() != Flow.Order.NONE && flow.key().isEmpty()) {
      errors.add(AT + "inOrder", "needs /options/key, within which the order holds");
    }
    return declared == null ? options : options.withFlow(flow);
  }

  /**
   * Returns what a task's code declares for a call. The call's own cost stands in for its argument.
   */
  static Turn declared(TurnRule rule, NewTask call, ArrivalCipher cipher, FieldErrors errors) {
    Flow flow = call.options().flow();
    // A key is clear text, so a caller's own key goes before an argument that it has encrypted.
    boolean opensKey = flow.key().isEmpty() && rule.hidesKey(call.args(), call.kwargs());
    String key =
        rule.of(call.args(), call.kwargs(), opensKey ? cipher::open : value -> value).key();
    JsonNode amount = rule.costArgument(call.args(), call.kwargs());
    JsonNode opened = amount == null ? null : cipher.open(amount);
    int cost = opened == null ? 0 : TurnRule.cost(opened);
    if (TurnRule.isNegative(opened)) {
      errors.add(
          AT + "cost",
          "must not be negative, but the task's cost '%s' is".formatted(OneLine.of(rule.cost())));
    } else if (cost == 0 && !rule.cost().isEmpty() && flow.cost() == null) {
      errors.add(
          AT + "cost",
          "is required, because the task's cost '%s' is missing, encoded or no number"
              .formatted(OneLine.of(rule.cost())));
    }
    return new Turn(key, rule.limits(), cost);
  }

  /** Equal values have different envelopes, so an encoded argument cannot serve as a key. */
  static void requireKeys(
      NewTask task, @Nullable TurnRule rule, ArrivalCipher cipher, FieldErrors errors) {
    Flow flow = task.options().flow();
    if (rule != null && flow.key().isEmpty() && rule.hidesKey(task.args(), task.kwargs())) {
      errors.add(
          AT + "key",
          "is required, because the task's key '%s' is an encoded or secret argument"
              .formatted(OneLine.of(rule.parameter())));
    }
    Flow.Uniqueness unique = flow.unique();
    if (unique != null
        && unique.key() == null
        && task.values().map(cipher::open).anyMatch(Envelope::isIn)) {
      errors.add(AT + "unique", "needs a key, because encoded arguments cannot be compared");
    }
  }

  private String key(JsonNode key, String member) {
    String text = key.isString() || key.isIntegralNumber() ? key.asString() : "";
    if (!OptionRules.TEXT.matcher(text).matches()) {
      errors.add(AT + member, OptionRules.TEXT_RULE);
    }
    return text;
  }

  private Flow.Order order(JsonNode order) {
    if (order.isBoolean()) {
      return order.asBoolean() ? Flow.Order.LOOSE : Flow.Order.NONE;
    }
    if (!order.asString("").equals("strict")) {
      errors.add(AT + "inOrder", "must be true, false or \"strict\"");
    }
    return Flow.Order.STRICT;
  }

  private List<String> limits(JsonNode limits) {
    List<JsonNode> names = limits.isArray() ? List.copyOf(limits.values()) : List.of(limits);
    if (names.size() > Turn.MOST_LIMITS
        || !names.stream()
            .allMatch(name -> name.isString() && Turn.NAME.matcher(name.asString()).matches())) {
      errors.add(
          AT + "limits",
          "must be up to %d names of %s".formatted(Turn.MOST_LIMITS, Turn.NAME_RULE));
      return List.of();
    }
    return names.stream().map(JsonNode::asString).toList();
  }

  private Flow.@Nullable Uniqueness unique(JsonNode unique) {
    if (unique.isBoolean()) {
      return unique.asBoolean() ? new Flow.Uniqueness(null, false, null) : null;
    }
    if (!unique.isObject()) {
      return new Flow.Uniqueness(key(unique, "unique"), false, null);
    }
    errors.requireKnown(unique, AT + "unique", Set.of("key", "until", "within"));
    String until = unique.has("until") ? unique.get("until").asString("") : "finished";
    if (!Set.of("started", "finished").contains(until)
        || (unique.has("until") && unique.has("within"))) {
      errors.add(AT + "unique/until", "must be \"started\" or \"finished\", and excludes within");
    }
    return new Flow.Uniqueness(
        unique.has("key") ? key(unique.get("key"), "unique/key") : null,
        until.equals("started"),
        unique.has("within") ? time(unique.get("within"), "unique/within") : null);
  }

  private Flow.@Nullable Debounce debounce(JsonNode debounce) {
    if (!debounce.isObject()) {
      errors.add(
          AT + "debounce",
          "must be an object, as {\"key\": \"doc-7\", \"quiet\": 2, \"longest\": 60}");
      return null;
    }
    errors.requireKnown(debounce, AT + "debounce", Set.of("key", "quiet", "longest"));
    Duration quiet = time(debounce.path("quiet"), "debounce/quiet");
    Duration longest =
        debounce.has("longest")
            ? time(debounce.get("longest"), "debounce/longest")
            : quiet.multipliedBy(10);
    if (longest.compareTo(quiet) < 0) {
      errors.add(AT + "debounce/longest", "must not be shorter than quiet");
    }
    return new Flow.Debounce(key(debounce.path("key"), "debounce/key"), quiet, longest);
  }

  private Duration time(JsonNode given, String member) {
    Duration time =
        given.isNumber()
            ? Duration.ofMillis(Math.round(given.doubleValue() * 1000))
            : DurationText.parse(given.asString(""));
    if (time == null || !OptionRules.isWindow(time)) {
      errors.add(AT + member, "must be seconds, or a time such as \"5m\", from 1 ms to 366 days");
      return Duration.ZERO;
    }
    return time.truncatedTo(ChronoUnit.MILLIS);
  }
}
