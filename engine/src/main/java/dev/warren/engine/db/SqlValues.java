package dev.warren.engine.db;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.support.SqlArrayValue;

/** Values of named parameters, in the types that H2 and PostgreSQL both accept. */
public final class SqlValues {

  /**
   * Follows a column of timestamps, in place of {@code is not null}. Only with a lower bound does
   * H2 skip the nulls in an index, and each finished task has left one there.
   */
  public static final String IS_SET = ">= timestamp with time zone '1970-01-01 00:00:00+00'";

  private SqlValues() {}

  public static OffsetDateTime time(Instant timestamp) {
    return DatabaseTime.micros(timestamp).atOffset(ZoneOffset.UTC);
  }

  /** PostgreSQL has no NUL in texts. */
  public static @Nullable String text(@Nullable String text) {
    return text == null ? null : text.replace('\0', '\uFFFD');
  }

  /** For {@code = any(:ids)}: one statement for any number of ids. */
  public static SqlArrayValue ids(Collection<UUID> ids) {
    return new SqlArrayValue("uuid", ids.toArray());
  }

  /** For {@code = any(:texts)}. */
  public static SqlArrayValue texts(Collection<String> texts) {
    return new SqlArrayValue("varchar", texts.toArray());
  }

  /** Splits a list into views of at most {@code size} values, such as one for each statement. */
  public static <T> List<List<T>> slices(List<T> all, int size) {
    List<List<T>> slices = new ArrayList<>();
    for (int from = 0; from < all.size(); from += size) {
      slices.add(all.subList(from, Math.min(all.size(), from + size)));
    }
    return slices;
  }

  /** Returns a view of the first values whose sizes fit into {@code max}; at least one, if any. */
  public static <T> List<T> fitting(List<T> all, ToLongFunction<T> size, long max) {
    long sum = 0;
    for (int i = 0; i < all.size(); i++) {
      sum += size.applyAsLong(all.get(i));
      if (sum > max) {
        return all.subList(0, Math.max(1, i));
      }
    }
    return all;
  }

  /** Returns a view of the first values whose sizes reach {@code min}; all, if they stay below. */
  public static <T> List<T> reaching(List<T> all, ToLongFunction<T> size, long min) {
    int count = 0;
    for (long sum = 0; count < all.size() && sum < min; count++) {
      sum += size.applyAsLong(all.get(count));
    }
    return all.subList(0, count);
  }
}
