package dev.warren.engine.bulk;

import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.StoredTask;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an operation would do.
 *
 * @param outcomes how many tasks would have each outcome, or would be skipped for each reason
 * @param exact false if only the newest matches are counted
 * @param text the same for people
 */
public record BulkForecast(Map<String, Long> outcomes, boolean exact, String text) {
  static final String RESUMED = "resumed";
  static final String ANEW = "anew";

  /** Counts beside the outcome, for a child whose parent has failed and is not retried. */
  static final String WITHOUT_PARENT = "without-parent";

  /** Counts beside the outcome, for a cancelled task, which may have been due much later. */
  static final String CANCELLED = "cancelled";

  private static final String ERASED = "erased";
  private static final String OTHER_ITEMS = "other-items";
  private static final int AT_ONCE = 100;
  private static final Duration LONGEST = Duration.ofSeconds(2);

  static BulkForecast ofRetry(BulkBatches batches, TaskFilter filter, Instant now) {
    BulkForecast counted =
        count(batches, Action.RETRY, filter, now, tasks -> batches.foreseeRetry(tasks, filter));
    Map<String, Long> skipped = new TreeMap<>(counted.outcomes);
    skipped
        .keySet()
        .removeAll(
            Set.of(RESUMED, ANEW, WITHOUT_PARENT, CANCELLED, Leftover.UNSEARCHABLE.reason()));
    return counted.saying(
        "%d will resume behind recorded steps, and %d will begin anew and repeat all effects.%s%s%s"
            .formatted(
                counted.of(RESUMED),
                counted.of(ANEW),
                skipped.isEmpty()
                    ? ""
                    : skipped.entrySet().stream()
                        .map(one -> one.getValue() + " " + one.getKey())
                        .collect(Collectors.joining(", ", " Skipped: ", ".")),
                counted.ifAny(
                    CANCELLED,
                    " Cancelled tasks: %d. They start now, also if they were due later."),
                counted.ifAny(
                    WITHOUT_PARENT,
                    " Children of failed tasks: %d. Their parents stay failed. Retry the parents instead.")));
  }

  /** Returns null unless a search of arguments has found chunks that have other items, too. */
  static @Nullable BulkForecast ofCancel(BulkBatches batches, TaskFilter filter, Instant now) {
    if (filter.ofArguments().isEmpty()) {
      return null;
    }
    BulkForecast counted =
        count(
            batches,
            Action.CANCEL,
            filter,
            now,
            tasks ->
                Collections.nCopies(
                    tasks.stream().mapToInt(task -> batches.otherItems(task, filter)).sum(),
                    OTHER_ITEMS));
    return counted.of(OTHER_ITEMS) == 0
        ? null
        : counted.saying(
            "Up to %d items that do not match will be cancelled too, because they share a chunk with a match. The retryFailed() of their map runs them, and also the matches that you have not erased."
                .formatted(counted.of(OTHER_ITEMS)));
  }

  static BulkForecast ofErasure(
      BulkBatches batches, Families families, TaskFilter filter, Instant now) {
    BulkForecast counted =
        count(
            batches,
            Action.ERASE,
            filter,
            now,
            tasks ->
                tasks.stream()
                    .map(families::of)
                    .flatMap(family ->
                        family.isUnfinished()
                            ? Stream.of(Leftover.UNFINISHED.reason())
                            : family.tasks().stream().map(task -> ERASED))
                    .toList());
    Set<String> masked = Mentions.of(filter).values();
    return counted.saying(
        "With their relatives, %d will be erased for good, and %d will stay because work is unfinished.%s%s%s"
            .formatted(
                counted.of(ERASED),
                counted.of(Leftover.UNFINISHED.reason()),
                counted.ifAny(
                    Leftover.UNSEARCHABLE.reason(),
                    " %d more might match, but will stay: no search sees their secret, encrypted or large arguments."),
                counted.outcomes.isEmpty() && hasWord(filter)
                    ? " A word without a field finds only names of tasks. To find it in arguments, put arg: before it."
                    : "",
                masked.isEmpty()
                    ? ""
                    : " The audit and the errors will no longer show: %s."
                        .formatted(String.join(", ", masked))));
  }

  /** A word without a field is read as a part of a task's name. */
  private static boolean hasWord(TaskFilter filter) {
    return filter.conditions().stream()
        .filter(condition -> condition.field() == TaskFilter.Field.TASK && !condition.isNegated())
        .flatMap(condition -> condition.values().stream())
        .anyMatch(value -> value instanceof TaskFilter.Text text && text.pattern().startsWith("*"));
  }

  private static BulkForecast count(
      BulkBatches batches,
      Action action,
      TaskFilter filter,
      Instant now,
      Function<List<StoredTask>, List<String>> foresee) {
    Map<String, Long> outcomes = new TreeMap<>();
    Deadline end = Deadline.in(LONGEST);
    Place next = Place.upTo(now);
    do {
      FoundTasks found = batches.find(action, filter, next, AT_ONCE);
      foresee.apply(found.tasks()).forEach(outcome -> outcomes.merge(outcome, 1L, Long::sum));
      if (found.unsearchable() > 0) {
        outcomes.merge(Leftover.UNSEARCHABLE.reason(), (long) found.unsearchable(), Long::sum);
      }
      next = found.next();
    } while (next != null && !end.hasPassed());
    return new BulkForecast(outcomes, next == null, "");
  }

  private long of(String outcome) {
    return outcomes.getOrDefault(outcome, 0L);
  }

  private String ifAny(String outcome, String words) {
    return of(outcome) == 0 ? "" : words.replace("%d", String.valueOf(of(outcome)));
  }

  private BulkForecast saying(String words) {
    return new BulkForecast(
        outcomes, exact, (exact ? "" : "Of the newest matches alone, ") + words);
  }
}
