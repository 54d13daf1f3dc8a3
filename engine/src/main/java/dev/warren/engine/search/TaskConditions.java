package dev.warren.engine.search;

import dev.warren.engine.db.SqlValues;
import dev.warren.engine.search.TaskFilter.Condition;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.search.TaskFilter.Value;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.step.PlanFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * A search as SQL, without its conditions on the state: {@link TaskFilter#states} has them. All
 * values are parameters.
 */
public final class TaskConditions {

  /** As {@code StepState.Wait#reason}, and what tasks without steps wait for. */
  private static final String WAITING =
      """
      case
        when exists (select 1 from turn where task_id = id and waits_in is not null) then 'turn'
        when state = 'SCHEDULED' and wait_reason is not null then wait_reason
        when due_at is not null then 'delay'
        when queue in (select p.queue from queue_pause p where p.paused) then 'pause'
        when state in ('SCHEDULED', 'QUEUED', 'RETRYING') then 'slot'
      end\
      """;

  /** How many tasks above a task are asked whether they were retried. */
  private static final int ANCESTORS = 4;

  private final Map<String, Object> parameters = new LinkedHashMap<>();
  private final Set<Field> missing;
  private final String indexed;
  private final String others;
  private final boolean isOfTrace;
  private final boolean hasFastLike;

  public TaskConditions(TaskFilter filter, boolean hasFastLike) {
    this(filter, Set.of(), hasFastLike);
  }

  /**
   * @param missing fields that the table does not have; they match nothing
   */
  public TaskConditions(TaskFilter filter, Set<Field> missing, boolean hasFastLike) {
    this.hasFastLike = hasFastLike;
    this.missing = missing;
    this.indexed = sql(filter, true);
    this.others = sql(filter, false);
    this.isOfTrace =
        filter.conditions().stream()
            .anyMatch(one -> one.field() == Field.TRACE && !one.isNegated());
  }

  /**
   * The condition on one state. H2 prefers the index of states to the range of a trace, and a cast
   * hides that index. PostgreSQL sees through the cast.
   */
  public String in(TaskState state) {
    return (isOfTrace ? "{asText state}" : "state") + " = '" + state + "'";
  }

  /** Conditions that an index answers; begins with {@code and}, or empty. */
  public String indexed() {
    return indexed;
  }

  /** Conditions that are checked row by row; begins with {@code and}, or empty. */
  public String others() {
    return others;
  }

  public Map<String, Object> parameters() {
    return parameters;
  }

  private String sql(TaskFilter filter, boolean isIndexed) {
    return filter.conditions().stream()
        .filter(condition -> condition.field() != Field.STATE)
        .filter(
            condition -> !condition.field().isArguments() || missing.contains(condition.field()))
        .filter(condition -> isIndexed(condition) == isIndexed)
        .map(this::sql)
        .collect(Collectors.joining());
  }

  private static boolean isIndexed(Condition condition) {
    return switch (condition.field()) {
      case SUBMITTED -> !condition.isNegated() && condition.values().size() == 1;
      case GROUP, FINGERPRINT, TRACE, LABEL -> !condition.isNegated();
      case SCHEDULE ->
          !condition.isNegated()
              && condition.values().stream().allMatch(TaskFilter.Exact.class::isInstance);
      case ID, PARENT ->
          !condition.isNegated()
              && condition.values().stream().allMatch(TaskFilter.Id.class::isInstance);
      default -> false;
    };
  }

  /** A field without a value matches no value, and thus every negated condition. */
  private String sql(Condition condition) {
    if (missing.contains(condition.field())) {
      return condition.isNegated() ? "" : " and false";
    }
    if (condition.field() == Field.PARENT || condition.field() == Field.IS) {
      return (condition.isNegated() ? " and not " : " and ")
          + condition.values().stream()
              .map(condition.field() == Field.IS ? this::ofKind : this::ofParent)
              .collect(Collectors.joining(" or ", "(", ")"));
    }
    String column = column(condition.field());
    String any =
        condition.values().stream()
            .map(value ->
                condition.field() == Field.ID
                    ? ofId(value)
                    : sql(column, inColumn(condition.field(), value)))
            .collect(Collectors.joining(" or "));
    if (condition.field() == Field.LABEL) {
      // not IN: under NOT, PostgreSQL would read a long list of ids anew for each task
      return (condition.isNegated() ? " and not" : " and")
          + " exists (select 1 from task_label where task_id = id and ("
          + any
          + "))";
    }
    if (condition.field() == Field.FINGERPRINT && !missing.contains(Field.PARENT)) {
      return ofError(condition, any);
    }
    return condition.isNegated()
        ? " and (" + column + " is null or not (" + any + "))"
        : " and (" + any + ")";
  }

  /** A stored chunk has the errors of its items. With an OR, no index would answer. */
  private String ofError(Condition condition, String ofTask) {
    String ofItems =
        condition.values().stream()
            .map(value -> sql("fingerprint", value))
            .collect(Collectors.joining(" or ", "(", ")"));
    return (condition.isNegated()
            ? " and (error_fingerprint is null or not (%s)) and not exists (select 1 from item_error where task_id = id and %s)"
            : " and id in (select id from task where %s union all select task_id from item_error where %s)")
        .formatted(ofTask, ofItems);
  }

  /** The id of a duplicate finds the task that it leads to, as in every other operation. */
  private String ofId(Value value) {
    if (value instanceof TaskFilter.Id id) {
      return "id = " + own(id);
    }
    return sql("id", value)
        + " or exists (select 1 from (select {asText id} as alias, task_id from task_alias) a where task_id = id and "
        + sql("alias", value)
        + ")";
  }

  private String own(TaskFilter.Id id) {
    return "coalesce((select a.task_id from task_alias a where a.id = %1$s), %1$s)"
        .formatted(parameter(id.id()));
  }

  /** Only the steps of a parent have an index that leads to its children. */
  private String ofParent(Value value) {
    return value instanceof TaskFilter.Id parent
        ? "id in (select child_id from task_step where child_id is not null and task_id = "
            + own(parent)
            + ")"
        : "parent_id is null";
  }

  /** Observed tasks have no retries. */
  private String ofKind(Value kind) {
    if (kind.equals(new TaskFilter.Exact("root"))) {
      return "parent_id is null";
    }
    return missing.contains(Field.PARENT) ? "false" : retried("task", ANCESTORS);
  }

  /** The retry of a task also repeats the children that have not succeeded, but not its undo. */
  private static String retried(String row, int above) {
    String itself = row + ".retried_as is not null";
    return above == 0
        ? itself
        : "%1$s or (%2$s.parent_id is not null and %2$s.state <> 'SUCCEEDED' and %2$s.task <> '%3$s' and exists (select 1 from task %4$s where %4$s.id = %2$s.parent_id and (%5$s)))"
            .formatted(
                itself, row, PlanFormat.UNDO, "up" + above, retried("up" + above, above - 1));
  }

  /**
   * Key and limits are parts of the JSON of a {@link Flow}, whose texts have no bare quotation
   * marks.
   */
  private static Value inColumn(Field field, Value value) {
    if (!(value instanceof TaskFilter.Exact exact)
        || (field != Field.KEY && field != Field.LIMIT)) {
      return value;
    }
    String json = JsonMapper.shared().writeValueAsString(exact.text());
    return field == Field.KEY
        ? new TaskFilter.Start("{\"key\":" + json + ",")
        : new TaskFilter.Text("*,\"limits\":[*" + json + "*],\"unique\":*");
  }

  private static String column(Field field) {
    return switch (field) {
      case ID, LABEL -> "id";
      case ARG, ARGS, KWARGS -> throw new IllegalArgumentException("see ArgumentSearch");
      case GROUP -> "group_id";
      case STATE -> "state";
      case TASK -> "task";
      case QUEUE -> "queue";
      case WORKER -> "worker";
      case ERROR -> "error_type";
      case SCHEDULE -> "schedule_id";
      case FINGERPRINT -> "error_fingerprint";
      case TRACE -> "trace_parent";
      case SUBMITTED -> "submitted_at";
      case STARTED -> "started_at";
      case FINISHED -> "finished_at";
      case DUE -> "due_at";
      case RUN -> "{secondsBetween started_at, finished_at}";
      case WAIT -> "{secondsBetween coalesce(due_at, submitted_at), started_at}";
      case ATTEMPTS -> "attempts";
      case RETRIES -> "retries";
      case HELD -> "case when " + TaskRows.HELD + " then 'true' else 'false' end";
      case APPLICATION -> "application";
      case VERSION -> "app_version";
      case PARENT, IS -> "parent_id";
      case KEY, LIMIT -> "flow";
      case WAITING -> WAITING;
    };
  }

  private String sql(String column, Value value) {
    return switch (value) {
      case TaskFilter.Both(Value one, Value other) ->
          sql(column, one) + " and " + sql(column, other);
      case TaskFilter.Text(String pattern) -> matches(column, pattern);
      case TaskFilter.Start(String text) ->
          "position(" + parameter(text) + " in " + column + ") = 1";
      case TaskFilter.Exact(String text) -> column + " = " + parameter(text);
      case TaskFilter.TextRange range -> between(column, range.first(), range.last());
      case TaskFilter.Numbers numbers -> between(column, numbers.first(), numbers.last());
      case TaskFilter.Id id -> column + " = " + parameter(id.id());
      case TaskFilter.Label label ->
          "name = "
              + parameter(label.name())
              + (label.value() == null ? "" : " and label_value = " + parameter(label.value()));
      case TaskFilter.Time time ->
          column + (time.isAfter() ? " >= " : " < ") + parameter(SqlValues.time(time.limit()));
      case TaskFilter.Length length ->
          column
              + (length.isAbove() ? " > " : " < ")
              + parameter(length.limit().toMillis() / 1000.0);
      case TaskFilter.States _, TaskFilter.Argument _ ->
          throw new IllegalArgumentException("no column holds " + value);
    };
  }

  private String matches(String column, String pattern) {
    String asText = column.equals("id") ? "{asText id}" : column;
    // H2's LIKE tries every way to spread a text over the wildcards.
    if (!hasFastLike && pattern.indexOf('*') != pattern.lastIndexOf('*')) {
      return asText + " regexp " + parameter(Wildcards.regex(pattern));
    }
    return asText + " like " + parameter(like(pattern)) + " escape '!'";
  }

  private String between(String column, Object first, Object last) {
    return column + " between " + parameter(first) + " and " + parameter(last);
  }

  private static String like(String pattern) {
    return pattern.replace("!", "!!").replace("%", "!%").replace("_", "!_").replace('*', '%');
  }

  private String parameter(Object value) {
    String name = "filter" + parameters.size();
    parameters.put(name, value);
    return ":" + name;
  }
}
