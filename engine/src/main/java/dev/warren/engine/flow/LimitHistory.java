package dev.warren.engine.flow;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.engine.db.Database;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values that limits have had in the last hour. A limit at its ceiling writes nothing. */
public record LimitHistory(Database database) {
  private static final int STEP_SECONDS = 5;
  private static final Duration KEPT = Duration.ofHours(1);

  /** What a limit has allowed from a time on. An absent number stands for any. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record LimitValue(Instant at, @Nullable Integer concurrent, @Nullable Double perSecond) {}

  /** Notes the totals that a round has changed. Call it under the admission's lock. */
  void add(Collection<Gate> gates, Instant now) {
    long bucket = now.getEpochSecond() / STEP_SECONDS * STEP_SECONDS;
    for (Gate gate : gates) {
      if (gate.id().key() == null && gate.hasNewValue(STEP_SECONDS)) {
        Gate.Value value = gate.value();
        database
            .sql("{deleteFrom limit_value, primary} where limit_name = ? and bucket = ?")
            .params(gate.id().limit(), bucket)
            .update();
        database
            .sql(
                "insert into limit_value (limit_name, bucket, permits, per_second) values (?, ?, ?, ?)")
            .param(gate.id().limit())
            .param(bucket)
            .param(value.concurrent())
            .param(value.perSecond())
            .update();
      }
    }
  }

  /** Returns the values of a limit, the oldest first. */
  List<LimitValue> of(String limit) {
    return database
        .standalone("select * from limit_value where limit_name = ? order by limit_name, bucket")
        .param(limit)
        .query((row, index) ->
            new LimitValue(
                Instant.ofEpochSecond(row.getLong("bucket")),
                row.getObject("permits", Integer.class),
                row.getObject("per_second", Double.class)))
        .list();
  }

  void prune(Instant now) {
    database
        .standalone("{deleteFrom limit_value, primary} where bucket < ?")
        .param(now.minus(KEPT).getEpochSecond())
        .update();
  }
}
