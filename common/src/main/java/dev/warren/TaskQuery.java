package dev.warren;

import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Selects stored tasks: those that meet all its conditions. Each method returns a query with one
 * more. Values stay text, so they may come from users. Immutable.
 *
 * <pre>{@code
 * TaskQuery.label("tenant", tenant).roots().unfinished().limit(50)
 * }</pre>
 */
public final class TaskQuery {
  /** The most tasks of a page. */
  public static final int LARGEST_PAGE = 1000;

  private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9_.-]+");
  private static final int DEFAULT_PAGE = 100;
  private static final TaskQuery ALL = new TaskQuery("", 0, null);

  private final String text;
  private final int limit; // 0 if none is given
  private final @Nullable String cursor;

  private TaskQuery(String text, int limit, @Nullable String cursor) {
    this.text = text;
    this.limit = limit;
    this.cursor = cursor;
  }

  /** Returns the query for all tasks. */
  public static TaskQuery all() {
    return ALL;
  }

  /** Returns the query for the tasks with a label. */
  public static TaskQuery label(String name, String value) {
    return ALL.andLabel(name, value);
  }

  /** Only tasks that also have this label. */
  public TaskQuery andLabel(String name, String value) {
    if (!LABEL.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "the name of a label has only letters, digits, '_', '.' and '-': '" + name + "'");
    }
    return and("label." + name + ":" + quoted(value));
  }

  /** Only tasks of this name, in which {@code *} stands for any characters. */
  public TaskQuery task(String name) {
    return and("task:" + quoted(name));
  }

  /** Only calls of this task. */
  public TaskQuery task(TaskRef<?> task) {
    return task(task.name());
  }

  /** Only tasks of this queue, in whose name {@code *} stands for any characters. */
  public TaskQuery queue(String name) {
    return and("queue:" + quoted(name));
  }

  /** Only tasks in one of these states. */
  public TaskQuery state(TaskStatus.State first, TaskStatus.State... more) {
    StringBuilder term = new StringBuilder("state:").append(first);
    Arrays.stream(more).forEach(state -> term.append(',').append(state));
    return and(term.toString());
  }

  /** Only tasks that wait or run. */
  public TaskQuery unfinished() {
    return and("state:unfinished");
  }

  /** Only tasks that have failed for good. */
  public TaskQuery failed() {
    return state(TaskStatus.State.FAILED);
  }

  /** Only tasks that {@link TaskStatus#isHeld wait for a repair}. */
  public TaskQuery held() {
    return and("held:true");
  }

  /** Only tasks that wait for this. */
  public TaskQuery waitingFor(TaskStatus.Wait.Reason reason) {
    return and("waiting:" + (reason == TaskStatus.Wait.Reason.TIME ? "delay,sleep" : reason));
  }

  /** Leaves out the tasks that have run again, alone or with their parent. */
  public TaskQuery notRetried() {
    return and("-is:retried");
  }

  /** Only tasks with exactly this key. Their children do not inherit it. */
  public TaskQuery key(String key) {
    return and("key:" + quoted(key));
  }

  /** Only tasks under the {@link Limits limit} of this name. */
  public TaskQuery underLimit(String name) {
    return and("limit:" + quoted(name));
  }

  /** Only durable tasks that this version ran last; {@code *} stands for any characters. */
  public TaskQuery version(String version) {
    return and("version:" + quoted(version));
  }

  /** Only tasks without a parent: no children, members of workflows or undo calls. */
  public TaskQuery roots() {
    return and("parent:none");
  }

  /** Only the children of a durable task, or the members of a workflow. */
  public TaskQuery childrenOf(TaskId<?> parent) {
    return and("parent:" + parent);
  }

  /** Only tasks that a schedule has submitted, in whose id {@code *} stands for any characters. */
  public TaskQuery schedule(String id) {
    return and("schedule:" + quoted(id));
  }

  /** Only tasks that were submitted at this time or later. */
  public TaskQuery submittedSince(Instant time) {
    return and("submitted:>" + time);
  }

  /**
   * Only tasks that also match a search of the console, such as {@code error:*Timeout* run:>30s}.
   * It cannot undo another condition.
   *
   * @throws IllegalArgumentException if it is blank, or a quotation mark has no partner
   */
  public TaskQuery matching(String search) {
    boolean isQuoted = false;
    for (int at = 0; at < search.length(); at++) {
      if (isQuoted && search.charAt(at) == '\\') {
        at++;
      } else if (search.charAt(at) == '"') {
        isQuoted = !isQuoted;
      }
    }
    if (isQuoted
        || search
            .codePoints()
            .allMatch(c -> Character.isWhitespace(c) || Character.isSpaceChar(c))) {
      throw new IllegalArgumentException(
          "a search has at least one term, and each quotation mark has a partner: '"
              + search
              + "'");
    }
    return and(search);
  }

  /** The most tasks of a page, from 1 to {@value #LARGEST_PAGE}. Default: 100. */
  public TaskQuery limit(int most) {
    if (most < 1 || most > LARGEST_PAGE) {
      throw new IllegalArgumentException(
          "a page has 1 to %d tasks, not %d; read more with after(page.next())"
              .formatted(LARGEST_PAGE, most));
    }
    return new TaskQuery(text, most, cursor);
  }

  /** The page that a {@link Page#next} names; null or empty for the first one. */
  public TaskQuery after(@Nullable String next) {
    return new TaskQuery(text, limit, next == null || next.isEmpty() ? null : next);
  }

  private TaskQuery and(String term) {
    return new TaskQuery(text.isEmpty() ? term : text + " " + term, limit, cursor);
  }

  private static String quoted(String value) {
    Objects.requireNonNull(value, "a condition of a query needs a value");
    return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Returns the most tasks of a page. */
  public int limit() {
    return limit == 0 ? DEFAULT_PAGE : limit;
  }

  /** Returns whether this query has a limit or a cursor. */
  public boolean namesPage() {
    return limit != 0 || cursor != null;
  }

  /** Returns the cursor of the page; null for the first one. */
  public @Nullable String cursor() {
    return cursor;
  }

  /** Returns the conditions as a search of the console. */
  @Override
  public String toString() {
    return text;
  }
}
