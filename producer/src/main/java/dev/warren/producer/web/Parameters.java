package dev.warren.producer.web;

import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.task.TaskState;
import dev.warren.schedule.DurationText;
import dev.warren.wire.RefusalException;
import dev.warren.wire.TaskIds;
import dev.warren.wire.codec.Timestamps;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpMethod;
import org.springframework.web.HttpRequestMethodNotSupportedException;

/** Converts parameters of a path or a query whose form Spring does not know. */
public final class Parameters {

  private static final Pattern PREFERRED_WAIT =
      Pattern.compile("(?i)(?:^|,)\\s*+wait\\s*+=\\s*+\"?([0-9]{1,18})\"?\\s*+(?:$|[,;])");
  private static final Pattern NAME = Pattern.compile("[^\\p{Cntrl}\\p{Cs}]{1,255}");

  /** How many entries a page has, unless the caller says otherwise, and how many at most. */
  public static final int PAGE = 100;

  public static final int LARGEST_PAGE = 1000;

  public static final String UNTIL_RULE =
      "must be a future timestamp with an offset, as 2030-01-31T12:00:00Z";

  private static final Duration LONGEST_AHEAD = Duration.ofDays(3_650);

  private Parameters() {}

  /** Refuses HEAD for a stream, which would block until the end and write nothing. */
  public static void requireGet(HttpServletRequest request)
      throws HttpRequestMethodNotSupportedException {
    String get = HttpMethod.GET.name();
    if (!request.getMethod().equals(get)) {
      throw new HttpRequestMethodNotSupportedException(request.getMethod(), List.of(get));
    }
  }

  /**
   * The id in a path.
   *
   * @throws ProblemException {@code invalid-parameter} if it is not a UUID
   */
  public static UUID id(String text) {
    return id("id", text);
  }

  /**
   * An id.
   *
   * @param parameter the name of the parameter
   * @throws ProblemException {@code invalid-parameter} if it is not a UUID
   */
  public static UUID id(String parameter, String text) {
    UUID id = TaskIds.parse(text);
    if (id == null) {
      throw invalid("an id is a UUID").with("parameter", parameter);
    }
    return id;
  }

  /** Reads {@code true} or {@code false}, and refuses any other text. */
  public static boolean flag(String parameter, @Nullable String text, boolean byDefault) {
    if (text != null && !text.matches("true|false")) {
      throw invalid(parameter, "must be true or false");
    }
    return text == null ? byDefault : text.equals("true");
  }

  public static int pageSize(@Nullable Integer limit) {
    return limit == null ? PAGE : limit;
  }

  /** The problem of a number beyond the {@link Min} and {@link Max} of its parameter. */
  static ProblemException outOfRange(MethodParameter parameter) {
    String name = parameter.getParameter().getName();
    Min min = Objects.requireNonNull(parameter.getParameterAnnotation(Min.class));
    Max max = parameter.getParameterAnnotation(Max.class);
    long highest = max == null ? Integer.MAX_VALUE : max.value();
    return invalid(name, "must be a number from %d to %d".formatted(min.value(), highest));
  }

  /**
   * The states in a filter: each value has one, or several with commas between them.
   *
   * @throws ProblemException {@code invalid-parameter} if a state does not exist
   */
  public static Set<TaskState> states(String @Nullable [] texts) {
    Set<TaskState> states = EnumSet.noneOf(TaskState.class);
    for (String text : texts == null ? new String[0] : texts) {
      for (String name : text.split(",", -1)) {
        states.add(RefusalException.requireOneOf(TaskState.values(), "state", name));
      }
    }
    return states;
  }

  /**
   * The name of a task or a queue in a filter, which need not exist.
   *
   * @throws ProblemException {@code invalid-parameter} if no task or queue can have this name
   */
  public static @Nullable String name(String parameter, @Nullable String text) {
    if (text != null && !NAME.matcher(text).matches()) {
      throw invalid(parameter, "must have 1 to 255 characters, none of them a control character");
    }
    return text;
  }

  /**
   * The time to wait, as {@code 10}, {@code 10s}, {@code 500ms} or {@code 1m}; zero if it is null.
   *
   * @throws ProblemException {@code invalid-parameter} if it has another form, or exceeds the limit
   */
  public static Duration wait(@Nullable String text, Duration limit) {
    if (text == null) {
      return Duration.ZERO;
    }
    return duration("wait", text, Duration.ZERO, limit);
  }

  /**
   * The wait in a header such as {@code Prefer: wait=10}, cut to the limit. A preference is never
   * an error: without a valid one, the wait is zero.
   *
   * @see <a href="https://www.rfc-editor.org/rfc/rfc7240#section-4.3">RFC 7240</a>
   */
  public static Duration preferredWait(String prefer, Duration limit) {
    Matcher matcher = PREFERRED_WAIT.matcher(prefer);
    Duration wait = Duration.ofSeconds(matcher.find() ? Long.parseLong(matcher.group(1)) : 0);
    return wait.compareTo(limit) > 0 ? limit : wait;
  }

  /**
   * A duration, as {@code 10}, {@code 10s}, {@code 500ms} or {@code 1m}.
   *
   * @throws ProblemException {@code invalid-parameter} if it has another form, or is out of range
   */
  public static Duration duration(String parameter, String text, Duration least, Duration most) {
    Duration duration = DurationText.parse(text, ChronoUnit.SECONDS);
    if (duration == null || duration.compareTo(least) < 0 || duration.compareTo(most) > 0) {
      throw invalid(
          parameter,
          "must be a number of seconds, as 10 or 10s, %sat most %ds"
              .formatted(
                  least.isZero() ? "and " : "at least %ds and ".formatted(least.toSeconds()),
                  most.toSeconds()));
    }
    return duration;
  }

  /**
   * A timestamp with an offset.
   *
   * @throws ProblemException {@code invalid-parameter} if it is something else
   */
  public static Instant timestamp(String parameter, String text) {
    try {
      return Timestamps.parse(text);
    } catch (DateTimeParseException e) {
      throw invalid(parameter, RequestBinder.TIMESTAMP_RULE);
    }
  }

  /**
   * The member {@code until} of a body: when something ends by itself; null if it is missing.
   *
   * @throws ProblemException {@code invalid-parameter} if it has passed, or is 10 years ahead
   */
  public static @Nullable Instant until(@Nullable OffsetDateTime timestamp, Instant now) {
    Instant until = timestamp == null ? null : timestamp.toInstant();
    if (until != null && !(until.isAfter(now) && until.isBefore(now.plus(LONGEST_AHEAD)))) {
      throw invalid("until", UNTIL_RULE);
    }
    return until;
  }

  /** The problem of a parameter, or a member of a body, that breaks a rule. */
  public static ProblemException invalid(String parameter, String rule) {
    return ProblemException.of(RefusalException.invalid(parameter, rule));
  }

  public static ProblemException invalid(String detail) {
    return new ProblemException(Problem.INVALID_PARAMETER, detail);
  }
}
