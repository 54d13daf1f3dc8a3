package dev.warren.wire;

import dev.warren.wire.codec.Timestamps;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A time in a reply, which is parsed only for those who ask: chunks and the engine. Parsing each
 * one takes a tenth of a client's processor time. Immutable.
 */
@NullMarked
public final class ReplyTime {
  private final @Nullable Instant instant;
  private final @Nullable String text;

  private ReplyTime(@Nullable Instant instant, @Nullable String text) {
    this.instant = instant;
    this.text = text;
  }

  static ReplyTime of(@Nullable Instant instant) {
    return new ReplyTime(instant, null);
  }

  static ReplyTime unparsed(@Nullable String text) {
    return new ReplyTime(null, text);
  }

  /** Returns the time; null if the reply has none, or one without an offset, as from Celery. */
  @Nullable Instant get() {
    try {
      return text == null ? instant : Timestamps.parse(text);
    } catch (DateTimeParseException e) {
      return null;
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ReplyTime time && Objects.equals(get(), time.get());
  }

  @Override
  public int hashCode() {
    return Objects.hashCode(get());
  }

  @Override
  public String toString() {
    return String.valueOf(get());
  }
}
