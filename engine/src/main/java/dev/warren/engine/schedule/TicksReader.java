package dev.warren.engine.schedule;

import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.schedule.Ticks.Window;
import dev.warren.engine.schedule.TicksBody.CronOrAtBody;
import dev.warren.engine.schedule.TicksBody.EveryBody;
import dev.warren.engine.schedule.TicksBody.ExceptBody;
import dev.warren.schedule.CronDialect;
import dev.warren.schedule.CronFields;
import dev.warren.schedule.DurationText;
import dev.warren.wire.codec.Timestamps;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns a {@link TicksBody} into ticks, and writes the normal form of its members. Not thread-safe.
 */
final class TicksReader {

  private final String id;
  private final boolean isStored;
  private final RequestBinder binder;
  private final FieldErrors errors;
  private @Nullable CronDialect dialect;

  TicksReader(String id, boolean isStored, RequestBinder binder, FieldErrors errors) {
    this.isStored = isStored;
    this.id = id;
    this.binder = binder;
    this.errors = errors;
  }

  /**
   * The ticks; without those of the members that have errors.
   *
   * @param otherwise the time zone of a schedule that has none
   * @param normal receives the normal form of each member
   */
  Ticks read(TicksBody body, ZoneId otherwise, ObjectNode normal) {
    ZoneId zone = body.zone() == null ? otherwise : zone(body.zone());
    dialect = body.dialect() == null ? null : dialect(body.dialect());
    List<JsonNode> when = Objects.requireNonNullElse(body.when(), List.of());
    ArrayNode times = normal.putArray("when");
    List<TickSource> sources =
        each(when, "/when", (time, pointer) -> source(time, pointer, zone, times.addObject()));
    ExceptBody except =
        Objects.requireNonNullElse(body.except(), new ExceptBody(List.of(), List.of()));
    ExcludedTimes excluded =
        new ExcludedTimes(
            new HashSet<>(each(except.dates(), "/except/dates", this::date)),
            each(
                except.cron(),
                "/except/cron",
                (text, pointer) -> cron(text.stringValue(null), pointer)),
            zone);
    Window window = new Window(second(body.start()), second(body.end()));
    if (window.start() != null && window.end() != null && window.end().isBefore(window.start())) {
      errors.add("/end", "must not be before /start");
    }
    Duration jitter = Objects.requireNonNullElse(body.jitter(), Duration.ZERO);
    if (times.findValue(FixedDelay.MEMBER) != null && (when.size() > 1 || !jitter.isZero())) {
      errors.add("/when", "with afterEnd must have no other element, and the schedule no jitter");
    }
    if (body.except() == null) {
      normal.putNull("except");
    } else {
      ObjectNode lists = normal.putObject("except");
      lists.putArray("dates").addAll(except.dates());
      lists.putArray("cron").addAll(except.cron());
    }
    normal
        .put("zone", zone.getId())
        .put("start", Objects.toString(window.start(), null))
        .put("end", Objects.toString(window.end(), null))
        .put("jitter", DurationText.of(jitter));
    if (dialect != null) { // only then, so that the normal form of other schedules stays the same
      normal.put("dialect", dialect.toString());
    }
    return new Ticks(id, sources, excluded, window, jitter);
  }

  /** Reads a valid cron expression of a schedule whose fields have their normal form. */
  static CronFields cronOf(String id, JsonNode fields, JsonNode text) {
    String dialect = fields.path("dialect").stringValue(null);
    return CronFields.read(text.asString(), id, dialect == null ? null : CronDialect.of(dialect));
  }

  private @Nullable CronDialect dialect(JsonNode name) {
    try {
      return CronDialect.of(name.asString(""));
    } catch (IllegalArgumentException e) {
      errors.add("/dialect", String.valueOf(e.getMessage()));
      return null;
    }
  }

  private ZoneId zone(JsonNode name) {
    try {
      return CronFields.zone(name.asString(""));
    } catch (IllegalArgumentException e) {
      errors.add("/zone", String.valueOf(e.getMessage()));
      return ZoneOffset.UTC;
    }
  }

  private @Nullable TickSource source(
      JsonNode time, String pointer, ZoneId zone, ObjectNode normal) {
    if (time.has("every")) {
      return every(binder.bind(time, EveryBody.class, pointer, errors), pointer, normal);
    }
    if (time.has("cron") == time.has("at")) {
      errors.requireKnown(time, pointer, RequestBinder.names(CronOrAtBody.class));
      errors.add(pointer, "must have one of cron, every and at");
      return null;
    }
    CronOrAtBody body = binder.bind(time, CronOrAtBody.class, pointer, errors);
    if (body.at() != null) {
      List<Instant> timestamps = each(body.at(), pointer + "/at", this::timestamp);
      ArrayNode texts = normal.putArray("at");
      timestamps.forEach(timestamp -> texts.add(timestamp.toString()));
      return new TreeSet<>(timestamps)::higher;
    }
    normal.put("cron", body.cron());
    CronFields cron = body.cron() == null ? null : cron(body.cron(), pointer + "/cron");
    return cron == null ? null : new CronTicks(cron, zone);
  }

  private @Nullable TickSource every(EveryBody body, String pointer, ObjectNode normal) {
    if (body.every() == null) {
      return null;
    }
    if (body.every().getNano() != 0) {
      errors.add(pointer + "/every", "must be whole seconds");
    }
    Instant anchor = Objects.requireNonNullElse(second(body.anchor()), Instant.EPOCH);
    normal.put("every", DurationText.of(body.every())).put("anchor", anchor.toString());
    if (Boolean.TRUE.equals(body.afterEnd())) {
      normal.put(FixedDelay.MEMBER, true);
    }
    return new IntervalTicks(body.every(), anchor);
  }

  private @Nullable CronFields cron(@Nullable String text, String pointer) {
    try {
      if (text != null) {
        CronFields cron = CronFields.read(text, id, dialect);
        cron.expression(); // throws if a field is wrong
        if (!isStored) {
          cron.validate();
        }
        return cron;
      }
      errors.add(pointer, "must be a string");
    } catch (IllegalArgumentException e) {
      errors.add(pointer, String.valueOf(e.getMessage()));
    }
    return null;
  }

  private @Nullable Instant timestamp(JsonNode text, String pointer) {
    try {
      return second(Timestamps.withOffset(text.asString("")));
    } catch (DateTimeException e) {
      errors.add(pointer, RequestBinder.TIMESTAMP_RULE);
      return null;
    }
  }

  private @Nullable LocalDate date(JsonNode text, String pointer) {
    try {
      return LocalDate.parse(text.asString(""));
    } catch (DateTimeException e) {
      errors.add(pointer, "must be a date such as 2026-12-24");
      return null;
    }
  }

  private static @Nullable Instant second(@Nullable OffsetDateTime timestamp) {
    return timestamp == null ? null : timestamp.toInstant().truncatedTo(ChronoUnit.SECONDS);
  }

  /** Reads each element with its pointer, and skips the wrong elements. */
  private static <T> List<T> each(
      List<JsonNode> list, String pointer, BiFunction<JsonNode, String, @Nullable T> read) {
    return IntStream.range(0, list.size())
        .mapToObj(i -> read.apply(list.get(i), pointer + "/" + i))
        .filter(Objects::nonNull)
        .toList();
  }
}
