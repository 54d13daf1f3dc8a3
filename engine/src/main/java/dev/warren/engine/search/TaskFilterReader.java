package dev.warren.engine.search;

import dev.warren.engine.search.TaskFilter.Condition;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.search.TaskFilter.Value;
import dev.warren.engine.task.ObservedTask;
import dev.warren.engine.task.TaskState;
import dev.warren.schedule.DurationText;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.TaskIds;
import dev.warren.wire.Turn;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the search language of the console: {@code task:mail.* -queue:slow submitted:<2h}. Terms
 * are separated by spaces, and a task must match all. A comma means "or", a minus negates.
 */
public final class TaskFilterReader {

  private static final int LONGEST = 1024;
  private static final int MOST_TERMS = 32;
  private static final int DATE_LENGTH = "2026-01-31".length();
  private static final String LABEL = "label.";
  private static final String ARGS = "args.";
  private static final String KWARGS = "kwargs.";

  private static final String ZONE = "zone";
  private static final Pattern LABEL_NAME = Pattern.compile("[A-Za-z0-9_.-]+");

  /** Words of other search languages, which would be parts of a task's name here. */
  private static final Pattern FOREIGN =
      Pattern.compile("(?s)-|-?(AND|OR|NOT|&&|\\|\\|?|[!–—].*|[\\w.]*[=<>].*)");

  /** What the console calls states. */
  private static final Map<String, String> STATE_WORDS =
      Map.of("RUNNING", "STARTED", "CANCELLED", "REVOKED", "CANCELED", "REVOKED");

  private static final List<String> WAITS =
      List.of("slot", "turn", "pause", "delay", "sleep", "signal", "children", "repair");

  private static final Pattern END_OF_ID = Pattern.compile("[*][0-9a-f]{12}");
  private static final Pattern RANGE = Pattern.compile("(?s)(.+?)\\.\\.(.+)");
  private static final Pattern LIMIT = Pattern.compile("([<>])(.+)");
  private static final Duration LONGEST_DURATION = Duration.ofDays(999_999_999);
  private static final Pattern COUNT = Pattern.compile("([<>]?|([0-9]{1,9})\\.\\.)([0-9]{1,9})");
  private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{16}");
  private static final Pattern TRACE = Pattern.compile("[0-9a-f]{32}");

  private final String parameter;
  private final Instant now;
  private final ZoneId zone;
  private final boolean takesAnyId;

  /**
   * @param parameter where the caller has the search, for problems
   * @param now the timestamp that durations refer to
   */
  public TaskFilterReader(String parameter, Instant now) {
    this(parameter, now, ZoneOffset.UTC, false);
  }

  private TaskFilterReader(String parameter, Instant now, ZoneId zone, boolean takesAnyId) {
    this.parameter = parameter;
    this.now = now;
    this.zone = zone;
    this.takesAnyId = takesAnyId;
  }

  /** A reader for lists with observed tasks, whose ids may be any text. */
  public TaskFilterReader withAnyId() {
    return new TaskFilterReader(parameter, now, zone, true);
  }

  /**
   * Reads a search.
   *
   * @throws RefusalException {@code invalid-parameter} with the {@code position} of the wrong term
   */
  public TaskFilter read(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return TaskFilter.ALL;
    }
    if (text.length() > LONGEST) {
      throw wrong("a search has at most " + LONGEST + " characters", LONGEST);
    }
    if (text.indexOf('\0') >= 0) { // PostgreSQL has none in texts
      throw wrong("a search has no NUL character", text.indexOf('\0'));
    }
    Map<Integer, SearchTerm> terms = terms(text);
    TaskFilterReader reader = this;
    for (Map.Entry<Integer, SearchTerm> term : terms.entrySet()) {
      if (ZONE.equals(term.getValue().field())) {
        if (reader != this) {
          throw wrong("a search has one zone", term.getKey());
        }
        reader =
            new TaskFilterReader(
                parameter, now, at(term.getKey(), () -> zone(term.getValue())), takesAnyId);
      }
    }
    return reader.filter(terms);
  }

  /** The terms by their positions. */
  private Map<Integer, SearchTerm> terms(String text) {
    Map<Integer, SearchTerm> terms = new LinkedHashMap<>();
    int empty = -1; // the position of the term before, if it ends with its colon
    for (int next = 0; next < text.length(); next++) {
      if (SearchTerm.isSpace(text.charAt(next))) {
        continue;
      }
      int begin = next;
      if (terms.size() == MOST_TERMS) {
        throw wrong("a search has at most " + MOST_TERMS + " terms", begin);
      }
      SearchTerm term = at(begin, () -> SearchTerm.read(text, begin));
      String written = text.substring(begin, term.end());
      if (term.field() == null && empty >= 0) {
        throw wrong("a value follows its colon without a space", empty);
      }
      if (term.field() == null && FOREIGN.matcher(written).matches()) {
        throw wrong(
            "'%s' is no term; write field:value, field:a,b for or, and -field:value for not. To find a task of this name, put it in quotation marks"
                .formatted(written),
            begin);
      }
      terms.put(begin, term);
      empty = written.endsWith(":") ? begin : -1;
      next = term.end();
    }
    return terms;
  }

  private TaskFilter filter(Map<Integer, SearchTerm> terms) {
    List<Condition> conditions = new ArrayList<>();
    terms.forEach((position, term) -> {
      if (!ZONE.equals(term.field())) {
        conditions.add(
            at(position, () -> condition(term.isNegated(), term.field(), term.values())));
      }
    });
    return new TaskFilter(conditions);
  }

  private <T> T at(int position, Supplier<T> read) {
    try {
      return read.get();
    } catch (IllegalArgumentException e) {
      throw wrong(String.valueOf(e.getMessage()), position);
    }
  }

  private static ZoneId zone(SearchTerm term) {
    try {
      if (!term.isNegated() && term.values().size() == 1) {
        return ZoneId.of(term.values().get(0));
      }
    } catch (DateTimeException e) {
      // refused below
    }
    throw new IllegalArgumentException(
        "zone names the time zone of dates; use zone:Europe/Berlin or zone:+02:00");
  }

  private Condition condition(boolean isNegated, @Nullable String name, List<String> values) {
    if (name == null) {
      List<String> parts =
          values.stream().map(one -> one.isEmpty() ? "" : "*" + one + "*").toList();
      boolean isId = TaskIds.parse(values.get(0)) != null;
      return condition(isNegated, isId ? "id" : "task", isId ? values : parts);
    }
    if (name.startsWith(LABEL)) {
      String label = name.substring(LABEL.length());
      if (!LABEL_NAME.matcher(label).matches()) {
        throw new IllegalArgumentException("no label can have the name '%s'".formatted(label));
      }
      return new Condition(
          Field.LABEL,
          isNegated,
          values.stream().map(value -> (Value) new TaskFilter.Label(label, value)).toList());
    }
    if (name.startsWith(ARGS) || name.startsWith(KWARGS)) {
      List<String> path = List.of(name.substring(name.indexOf('.') + 1).split("\\.", -1));
      if (name.startsWith(ARGS) ? !path.get(0).matches("[0-9]{1,9}") : name.equals(KWARGS)) {
        throw new IllegalArgumentException(
            "'%s' is no argument; use args.0:7 for a position, or kwargs.name:value"
                .formatted(name));
      }
      return new Condition(
          name.startsWith(ARGS) ? Field.ARGS : Field.KWARGS,
          isNegated,
          values.stream().map(value -> (Value) new TaskFilter.Argument(path, value)).toList());
    }
    if (name.equals("since")) {
      return condition(
          isNegated,
          "submitted",
          values.stream().map(one -> (duration(one) == null ? ">" : "<") + one).toList());
    }
    Field field =
        Arrays.stream(Field.values())
            .filter(one -> one.name().toLowerCase(Locale.ROOT).equals(name))
            .findFirst()
            .orElseThrow(() -> unknown(name));
    return new Condition(
        field, isNegated, values.stream().map(value -> value(field, value)).toList());
  }

  private static IllegalArgumentException unknown(String field) {
    return new IllegalArgumentException(
        "there is no field '%s'; fields are %s, since and zone. Put a name with a colon in quotation marks"
            .formatted(field, words(Field.values())));
  }

  private static String words(Enum<?>... all) {
    return Arrays.stream(all)
        .map(one -> one.name().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(", "));
  }

  private Value value(Field field, String text) {
    String small = text.toLowerCase(Locale.ROOT);
    Value value =
        switch (field) {
          case SCHEDULE ->
              text.contains("*") ? new TaskFilter.Text(text) : new TaskFilter.Exact(text);
          case TASK, QUEUE, WORKER, ERROR, APPLICATION, VERSION -> new TaskFilter.Text(text);
          case HELD -> small.matches("true|false") ? new TaskFilter.Exact(small) : null;
          case KEY -> new TaskFilter.Exact(text);
          case LIMIT -> Turn.NAME.matcher(text).matches() ? new TaskFilter.Exact(text) : null;
          case WAITING -> WAITS.contains(small) ? new TaskFilter.Exact(small) : null;
          case IS -> small.matches("root|retried") ? new TaskFilter.Exact(small) : null;
          case FINGERPRINT ->
              FINGERPRINT.matcher(small).matches() ? new TaskFilter.Exact(small) : null;
          case TRACE -> TRACE.matcher(small).matches() ? TaskFilter.TextRange.ofTrace(small) : null;
          case ID, GROUP ->
              field == Field.ID && END_OF_ID.matcher(small).matches()
                  ? new TaskFilter.Text(small)
                  : TaskIds.parse(text) != null || (field == Field.ID && takesAnyId)
                      ? new TaskFilter.Id(ObservedTask.idOf(text))
                      : null;
          case PARENT ->
              small.equals("none")
                  ? new TaskFilter.Exact(small)
                  : TaskIds.parse(text) == null ? null : new TaskFilter.Id(UUID.fromString(text));
          case STATE -> states(text.toUpperCase(Locale.ROOT));
          case SUBMITTED, STARTED, FINISHED, DUE -> time(text);
          case LABEL ->
              LABEL_NAME.matcher(text).matches() ? new TaskFilter.Label(text, null) : null;
          case RUN, WAIT -> length(text);
          case ARG -> new TaskFilter.Argument(List.of(), text);
          case ARGS, KWARGS -> null; // without a path
          case ATTEMPTS, RETRIES -> numbers(text);
        };
    if (value == null || text.isEmpty()) {
      throw new IllegalArgumentException(
          "'%s' is no value of %s; %s".formatted(text, words(field), example(field)));
    }
    return value;
  }

  private static String example(Field field) {
    return switch (field) {
      case SUBMITTED, STARTED, FINISHED, DUE ->
          "use <2h (within the last 2 hours), >2h (earlier), or >2026-01-31 (from that day on)";
      case RUN, WAIT -> "use >30s, <500ms or 1s..5s";
      case ATTEMPTS, RETRIES -> "use 1, >1 or 2..5";
      case FINGERPRINT -> "use the 16 digits of an error";
      case TRACE -> "use the 32 digits of a trace";
      case ID, GROUP -> "use a UUID";
      case HELD -> "use true or false";
      case KEY -> "use the whole key";
      case LIMIT -> "use the whole name of a limit";
      case WAITING -> "use " + String.join(", ", WAITS);
      case IS -> "use root or retried";
      case PARENT -> "use the UUID of a task, or none";
      case LABEL -> "use label:name or label.name:value";
      case ARG -> "use a value; * matches any characters";
      case ARGS -> "use args.0:7 or args.0.name:value";
      case KWARGS -> "use kwargs.name:value";
      case STATE ->
          "use " + words(TaskState.values()) + ", running, cancelled, unfinished or finished";
      default -> "use a name; * matches any characters";
    };
  }

  private static @Nullable Value states(String name) {
    Set<TaskState> states =
        Arrays.stream(TaskState.values())
            .filter(state ->
                state.name().equals(STATE_WORDS.getOrDefault(name, name))
                    || name.equals(state.isFinished() ? "FINISHED" : "UNFINISHED"))
            .collect(Collectors.toSet());
    return states.isEmpty() ? null : new TaskFilter.States(states);
  }

  /** An age such as {@code <2h}, a date or timestamp with its side, or a range of these. */
  private @Nullable Value time(String text) {
    Matcher limit = LIMIT.matcher(text);
    Instant day = text.length() == DATE_LENGTH ? timestamp(text) : null;
    if (day != null) {
      Instant next = LocalDate.parse(text).plusDays(1).atStartOfDay(zone).toInstant();
      return new TaskFilter.Both(new TaskFilter.Time(true, day), new TaskFilter.Time(false, next));
    }
    if (!limit.matches()) {
      return range(text, this::ageOrTimestamp, TaskFilter.Time::new);
    }
    boolean isAge = duration(limit.group(2)) != null; // younger means later
    Instant bound = ageOrTimestamp(limit.group(2));
    return bound == null ? null : new TaskFilter.Time(limit.group(1).equals(">") != isAge, bound);
  }

  private @Nullable Instant ageOrTimestamp(String text) {
    Duration age = duration(text);
    return age == null ? timestamp(text) : now.minus(age);
  }

  /** Reads {@code a..b}, with the ends in any order. */
  private static <T extends Comparable<T>> @Nullable Value range(
      String text, Function<String, @Nullable T> end, BiFunction<Boolean, T, Value> above) {
    Matcher range = RANGE.matcher(text);
    T one = range.matches() ? end.apply(range.group(1)) : null;
    T other = one == null ? null : end.apply(range.group(2));
    if (one == null || other == null) {
      return null;
    }
    boolean rises = one.compareTo(other) <= 0;
    return new TaskFilter.Both(above.apply(rises, one), above.apply(!rises, other));
  }

  private @Nullable Instant timestamp(String text) {
    try {
      if (text.length() == DATE_LENGTH) {
        return LocalDate.parse(text).atStartOfDay(zone).toInstant();
      }
      TemporalAccessor time =
          DateTimeFormatter.ISO_DATE_TIME.parseBest(
              text, OffsetDateTime::from, LocalDateTime::from);
      return time instanceof LocalDateTime local
          ? local.atZone(zone).toInstant()
          : Instant.from(time);
    } catch (DateTimeException e) {
      return null;
    }
  }

  private static @Nullable Value length(String text) {
    Matcher limit = LIMIT.matcher(text);
    Duration length = limit.matches() ? duration(limit.group(2)) : null;
    return length == null
        ? range(text, TaskFilterReader::duration, TaskFilter.Length::new)
        : new TaskFilter.Length(limit.group(1).equals(">"), length);
  }

  /** A duration such as {@code 500ms}, {@code 15m} or {@code 7d}; null if it has another form. */
  public static @Nullable Duration duration(String text) {
    Duration length = DurationText.parse(text);
    return length == null || length.isNegative() || length.compareTo(LONGEST_DURATION) > 0
        ? null
        : length;
  }

  private static @Nullable Value numbers(String text) {
    Matcher count = COUNT.matcher(text);
    if (!count.matches()) {
      return null;
    }
    long number = Long.parseLong(count.group(3));
    return switch (count.group(1)) {
      case ">" -> new TaskFilter.Numbers(number + 1, Integer.MAX_VALUE);
      case "<" -> new TaskFilter.Numbers(0, number - 1);
      case "" -> new TaskFilter.Numbers(number, number);
      default -> {
        long other = Long.parseLong(count.group(2));
        yield new TaskFilter.Numbers(Math.min(other, number), Math.max(other, number));
      }
    };
  }

  private RefusalException wrong(String detail, int position) {
    return new RefusalException(Refusal.INVALID_PARAMETER, detail)
        .with("parameter", parameter)
        .with("position", position);
  }
}
