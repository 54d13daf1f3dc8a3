package dev.warren.engine.search;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.search.TaskFilter.Argument;
import dev.warren.engine.search.TaskFilter.Condition;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.step.PlanFormat;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Conditions on arguments, which are JSON in a table of their own. H2 cannot search in JSON. */
public final class ArgumentSearch {

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .build();

  private static final String NUMBER = "[+-]?[0-9]+(?:\\.[0-9]+)?(?:[eE][+-]?[0-9]{1,6})?";
  private static final Pattern NUMBERS =
      Pattern.compile("([<>]=?|(" + NUMBER + ")\\.\\.)?(" + NUMBER + ")");

  /** A task may have a megabyte of arguments. */
  private static final int MOST_AT_ONCE = 16;

  private final Database database;
  private final List<Condition> conditions;
  private final Map<String, Pattern> patterns = new HashMap<>();

  public ArgumentSearch(Database database, TaskFilter filter) {
    this.database = database;
    this.conditions = filter.ofArguments();
  }

  /** Returns the first tasks whose arguments match, in the same order. */
  FoundTasks matching(FoundTasks all, int limit) {
    List<StoredTask> matching = new ArrayList<>();
    int unsearchable = 0;
    // A search for a secret would tell it, digit by digit.
    SecretCalls secrets = KnownSecrets.read(database);
    for (List<StoredTask> some : SqlValues.slices(all.tasks(), MOST_AT_ONCE)) {
      Set<UUID> found = new HashSet<>();
      Set<UUID> hidden = new HashSet<>();
      Map<UUID, StoredTask> byId = new HashMap<>();
      some.forEach(task -> byId.put(task.id(), task));
      database
          .sql("select task_id, args, kwargs from task_content where task_id {in :ids}")
          .param("ids", SqlValues.ids(some.stream().map(StoredTask::id).toList()))
          .query(row -> {
            StoredTask task = Objects.requireNonNull(byId.get(TaskRows.uuid(row, "task_id")));
            Content content = TaskRows.content(row, 0);
            Content visible = KnownSecrets.hide(secrets, task, content);
            if (matches(visible, 0)) {
              found.add(task.id());
            } else if (isOwnCall(task) && (hides(visible.args()) || hides(visible.kwargs()))) {
              hidden.add(task.id());
            }
          });
      for (StoredTask task : some) {
        unsearchable += hidden.contains(task.id()) ? 1 : 0;
        if (found.contains(task.id()) && matching.add(task) && matching.size() == limit) {
          return new FoundTasks(matching, Place.of(task), unsearchable);
        }
      }
    }
    return new FoundTasks(matching, all.next(), unsearchable);
  }

  /**
   * The items of a part that match by themselves.
   *
   * @param mayMissSome whether another item has values that no search sees
   */
  public record Items(BitSet places, boolean mayMissSome) {}

  public Items matchingItems(StoredTask part, Content content) {
    JsonNode items = read(KnownSecrets.hide(KnownSecrets.read(database), part, content).args());
    BitSet matching = new BitSet();
    boolean mayMissSome = false;
    for (int i = 0; i < items.size(); i++) {
      matching.set(i, matches(new Content("[" + items.get(i) + "]", "{}"), i));
      mayMissSome |= !matching.get(i) && hides(items.get(i).toString());
    }
    return new Items(matching, mayMissSome);
  }

  /** Neither a child, nor the order to delete blobs. */
  private static boolean isOwnCall(StoredTask task) {
    return task.steps().parent() == null && !task.task().equals(PlanFormat.ERASE);
  }

  private static boolean hides(String json) {
    return json.contains(Envelope.MARK) || json.contains(Secrets.HIDDEN);
  }

  /** Matches arguments of which the first stands at an offset, since a path may name its place. */
  private boolean matches(Content content, int offset) {
    return conditions.stream()
        .allMatch(condition -> condition.isNegated() != matches(condition, content, offset));
  }

  private boolean matches(Condition condition, Content content, int offset) {
    if (condition.field() == Field.ARG) {
      List<JsonNode> both = List.of(read(content.args()), read(content.kwargs()));
      return condition.values().stream()
          .anyMatch(value -> both.stream().anyMatch(all -> has(all, ((Argument) value).text())));
    }
    JsonNode all = read(condition.field() == Field.ARGS ? content.args() : content.kwargs());
    return condition.values().stream()
        .map(Argument.class::cast)
        .anyMatch(argument -> {
          JsonNode at = all;
          int first = offset;
          for (String step : argument.path()) {
            at = at.isArray() ? at.path(index(step) - first) : at.path(step);
            first = 0;
          }
          return at.isValueNode() && matches(at, argument.text());
        });
  }

  /** Whether a value at any depth matches. */
  private boolean has(JsonNode all, String wanted) {
    return all.isValueNode()
        ? matches(all, wanted)
        : all.valueStream().anyMatch(part -> has(part, wanted));
  }

  private boolean matches(JsonNode value, String wanted) {
    Matcher numbers = NUMBERS.matcher(wanted);
    if (!(value.isIntegralNumber() || value.isBigDecimal()) || !numbers.matches()) {
      return patterns
          .computeIfAbsent(wanted, first -> Pattern.compile(Wildcards.regex(first)))
          .matcher(text(value))
          .matches();
    }
    int order = value.decimalValue().compareTo(new BigDecimal(numbers.group(3)));
    return switch (Objects.requireNonNullElse(numbers.group(1), "")) {
      case "" -> order == 0;
      case ">" -> order > 0;
      case ">=" -> order >= 0;
      case "<" -> order < 0;
      case "<=" -> order <= 0;
      default -> { // a range, from either end
        int other = value.decimalValue().compareTo(new BigDecimal(numbers.group(2)));
        yield (order <= 0 && other >= 0) || (order >= 0 && other <= 0);
      }
    };
  }

  private static JsonNode read(String json) {
    try {
      return JSON.readTree(json);
    } catch (JacksonException e) { // arguments that were removed
      return JSON.missingNode();
    }
  }

  private static int index(String step) {
    return step.matches("[0-9]{1,9}") ? Integer.parseInt(step) : -1;
  }

  private static String text(JsonNode value) {
    return value.isNull() ? "null" : value.asString();
  }
}
