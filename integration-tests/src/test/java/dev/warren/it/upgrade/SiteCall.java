package dev.warren.it.upgrade;

import dev.warren.TaskCall;
import dev.warren.TaskRef;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The kinds of calls of the {@link SiteTasks}, and the effects that each must have. */
enum SiteCall {
  DURABLE(SiteTasks.JOURNEY),
  KEYED(SiteTasks.JOURNEY),
  SIGNALLED(SiteTasks.APPROVAL),
  ORDERED(SiteTasks.TURN),
  LIMITED(SiteTasks.TURN),
  DEBOUNCED(SiteTasks.TURN),
  ONCE(SiteTasks.ONCE),
  KEYED_ONCE(SiteTasks.ONCE),
  HELD(TaskRef.of("site.held", String.class)),
  STREAMED(TaskRef.of("site.streamed", String.class)),
  MAPPED(TaskRef.of("site.mapped", String.class));

  /** A limit of one task at a time, which each engine must have in its settings. */
  static final String LIMIT = "single";

  @SuppressWarnings("ImmutableEnumChecker") // a TaskRef is immutable
  private final TaskRef<String> task;

  SiteCall(TaskRef<String> task) {
    this.task = task;
  }

  static SiteCall of(String tag) {
    return valueOf(tag.substring(0, tag.indexOf('-')).toUpperCase(Locale.ROOT));
  }

  /** The kind and the caller in a tag. Calls that share them share their key. */
  static String series(String tag) {
    return tag.substring(0, tag.lastIndexOf('-'));
  }

  String tag(String caller, int number) {
    return name().toLowerCase(Locale.ROOT) + "-" + caller + "-" + number;
  }

  /** The call with this tag. A durable task sleeps for this time, and a debounced one waits. */
  TaskCall<String> call(String tag, Duration wait) {
    return switch (this) {
      case DURABLE, MAPPED -> task.with(tag, wait.toSeconds());
      case KEYED -> DURABLE.call(tag, wait).idempotencyKey(tag);
      case SIGNALLED, HELD, STREAMED -> task.with(tag);
      case ORDERED -> task.with(tag).key(series(tag)).inOrder();
      case LIMITED -> task.with(tag).limits(LIMIT);
      case DEBOUNCED -> task.with(tag).debounce(series(tag), wait, wait);
      case ONCE -> task.with(tag).maxRetries(1);
      case KEYED_ONCE -> ONCE.call(tag, wait).idempotencyKey(tag);
    };
  }

  List<String> effects() {
    return switch (this) {
      case DURABLE, KEYED -> List.of("before", "booked", "pay", "pay", "begin", "end", "after");
      case SIGNALLED, HELD, STREAMED, MAPPED -> List.of("before", "after");
      case ORDERED, LIMITED, DEBOUNCED -> List.of("begin", "end");
      case ONCE, KEYED_ONCE -> List.of("once");
    };
  }
}
