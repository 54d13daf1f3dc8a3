package dev.warren.wire;

import dev.warren.WarrenException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Refuses what a caller has asked for, at whichever door. Nothing has changed. */
public final class RefusalException extends WarrenException {

  private static final long serialVersionUID = 1L;
  private static final Pattern POINTER = Pattern.compile("(?<!\\S)/(options/)?([a-z][\\w/]*)");

  /** What is wrong. The REST API has a problem of the same name for each. */
  public enum Refusal {
    MALFORMED_JSON,
    JSON_LIMITS,
    PAYLOAD_TOO_LARGE,
    INVALID_TASK,
    INVALID_PARAMETER,
    INVALID_LIMIT,
    INVALID_SCHEDULE,
    NEVER_FIRES,
    TOO_MANY_TICKS,
    SCHEDULE_NOT_FOUND,
    NOT_DECLARED,
    MANAGED_BY_CODE,
    PRECONDITION_FAILED,
    INVALID_SIGNAL,
    NOT_TERMINAL,
    PART_OF_GROUP,
    ARGUMENTS_REMOVED,
    ALREADY_RETRIED,
    NEEDS_CHOICE,
    ALREADY_TERMINAL,
    TOO_MANY_SIGNALS,
    TASK_NOT_FOUND,
    QUEUE_NOT_FOUND,
    LIMIT_NOT_FOUND,
    ERROR_NOT_FOUND,
    OPERATION_NOT_FOUND,
    TOO_MANY_OPERATIONS,
    TOKEN_REQUIRED,
    TOKEN_MISMATCH,
    TOKEN_EXPIRED
  }

  private final Refusal refusal;
  private final transient Map<String, Object> members = new LinkedHashMap<>();

  /**
   * Creates a refusal.
   *
   * @param detail describes this occurrence; the caller sees it
   */
  public RefusalException(Refusal refusal, String detail) {
    super(detail);
    this.refusal = refusal;
  }

  /** Refuses a parameter that breaks a rule, such as "must be a number". */
  public static RefusalException invalid(String parameter, String rule) {
    return new RefusalException(Refusal.INVALID_PARAMETER, parameter + " " + rule)
        .with("parameter", parameter);
  }

  /** Returns the constant with this name, or refuses the parameter with a list of all. */
  public static <E extends Enum<E>> E requireOneOf(E[] values, String parameter, String name) {
    for (E value : values) {
      if (value.name().equals(name)) {
        return value;
      }
    }
    String rule = "a %s is one of %s".formatted(parameter, Arrays.toString(values));
    throw new RefusalException(Refusal.INVALID_PARAMETER, rule).with("parameter", parameter);
  }

  /** Adds a fact for programs, such as the line of an error. */
  public RefusalException with(String member, Object value) {
    members.put(member, value);
    return this;
  }

  /**
   * Returns the message for a caller who has written no JSON: "the option priority" for {@code
   * /options/priority}.
   */
  public String inWords() {
    return POINTER
        .matcher(String.valueOf(getMessage()))
        .replaceAll(found ->
            (found.group(1) == null ? "its " : "the option ") + found.group(2).replace('/', '.'));
  }

  public Refusal refusal() {
    return refusal;
  }

  public Map<String, Object> members() {
    return members;
  }
}
