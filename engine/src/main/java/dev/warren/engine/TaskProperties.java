package dev.warren.engine;

import dev.warren.wire.OptionRules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.convert.DurationStyle;

/**
 * The producer's settings for single tasks (also {@code warren.producer.*}). An invalid value stops
 * the start with an error that names the property.
 *
 * @param contextLabels the values of a caller's context that become labels of its tasks, such as
 *     tenant: keys of warren.context.mdc, principal, locale, or names of headers. Default: none
 * @param taskRetention how long the engine keeps finished tasks of a name, in place of retention:
 *     task-retention.[mail.send].succeeded=1h. The outcomes are succeeded, failed, revoked, expired
 *     and any; the name [*] stands for all others. At most 366d. Default: none
 */
@ConfigurationProperties("warren.producer")
public record TaskProperties(List<String> contextLabels, Map<String, String> taskRetention) {
  /** The name in a rule for all tasks. */
  public static final String ALL_NAMES = "*";

  /** The outcome in a rule for all outcomes. */
  public static final String ANY_OUTCOME = "any";

  private static final List<String> OUTCOMES =
      List.of("succeeded", "failed", "revoked", "expired", ANY_OUTCOME);

  /** Fills in what was left out and checks the rest. */
  public TaskProperties(
      @Nullable List<String> contextLabels, @Nullable Map<String, String> taskRetention) {
    this.contextLabels = contextLabels == null ? List.of() : List.copyOf(contextLabels);
    this.taskRetention = taskRetention == null ? Map.of() : Map.copyOf(taskRetention);
    for (String name : this.contextLabels) {
      ProducerProperties.require(
          OptionRules.LABEL.matcher(name).matches(),
          "context-labels",
          OptionRules.LABEL_RULE.substring("must ".length()),
          name);
    }
    this.taskRetention.forEach(TaskProperties::rule);
  }

  /** How long tasks of a name stay after an outcome. */
  public record RetentionRule(String name, String outcome, Duration time) {}

  /** Returns {@link #taskRetention} as rules. */
  public List<RetentionRule> retentionRules() {
    return taskRetention.entrySet().stream()
        .map(one -> rule(one.getKey(), one.getValue()))
        .toList();
  }

  /** The values are texts, because only then does Spring keep a key with dots. */
  private static RetentionRule rule(String key, String value) {
    String property = "task-retention." + key;
    String name = key.substring(0, Math.max(0, key.lastIndexOf('.')));
    String outcome = key.substring(key.lastIndexOf('.') + 1);
    ProducerProperties.require(
        name.equals(ALL_NAMES) || name.matches(OptionRules.NAME),
        property,
        "name one task, or [*], before its outcome",
        name);
    ProducerProperties.require(
        OUTCOMES.contains(outcome), property, "end with one of " + OUTCOMES, outcome);
    Duration time;
    try {
      time = DurationStyle.detectAndParse(value);
    } catch (IllegalArgumentException e) {
      time = null;
    }
    ProducerProperties.require(time != null, property, "be a duration, such as 1h or 30d", value);
    ProducerProperties.requireUpTo(
        Objects.requireNonNull(time), ProducerProperties.LONGEST_RETENTION, property);
    return new RetentionRule(name, outcome, time);
  }
}
