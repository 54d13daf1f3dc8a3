package dev.warren.engine.flow;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.TaskRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * The numbers that single keys have under a limit. Thread-safe. Each public call is one
 * transaction, and throws {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 */
public record KeyLimits(Database database, AfterCommit after) {

  /** A key, and its own numbers. */
  public record OfKey(String key, Limit.Rule rule) {}

  /** Stores the numbers of a key. Returns false if no limit has the name. */
  public boolean put(String name, String key, Limit.Rule rule) {
    return database.write(() -> {
      AdmissionRound.lock(database);
      if (!database.exists("select 1 from flow_limit where name = ?", name)) {
        return false;
      }
      Limit.Rule before = findNow(name, key).orElse(Limit.Rule.NONE);
      remove(name, key, before.perSecond() != rule.perSecond());
      database
          .sql("insert into key_limit (limit_name, limit_key, definition) values (?, ?, ?)")
          .params(name, key, JsonMapper.shared().writeValueAsString(rule))
          .update();
      return true;
    });
  }

  /** Takes the numbers of a key away. Returns whether it had any. */
  public boolean delete(String name, String key) {
    return database.write(() -> {
      AdmissionRound.lock(database);
      Optional<Limit.Rule> before = findNow(name, key);
      before.ifPresent(rule -> remove(name, key, rule.rate() != null));
      return before.isPresent();
    });
  }

  /**
   * The time in a bucket belongs to the rate that has set it. A lane that wakes too early rests
   * again.
   */
  private void remove(String name, String key, boolean hasNewRate) {
    database
        .sql("{deleteFrom key_limit, primary} where limit_name = ? and limit_key = ?")
        .params(name, key)
        .update();
    if (hasNewRate) {
      database
          .sql(LimitRows.RESET_GATES + " and gate_key = :key")
          .param("never", SqlValues.time(Instant.EPOCH))
          .param("name", name)
          .param("key", LimitRows.key(new Gate.Id(name, key)))
          .update();
    }
    LimitRows.wakeLanes(database, "lane_key = :value", key);
    after.wakeAdmission(false);
  }

  /** The numbers of a key; empty if it has none. */
  public Optional<Limit.Rule> find(String name, String key) {
    return database.read(() -> findNow(name, key));
  }

  private Optional<Limit.Rule> findNow(String name, String key) {
    Gate.Id id = new Gate.Id(name, key);
    return Optional.ofNullable(of(Set.of(id)).get(id));
  }

  /** The keys behind one, in their order. */
  public List<OfKey> list(String name, String behind, int most) {
    return database
        .standalone(
            "select * from key_limit where limit_name = ? and limit_key > ? order by limit_name, limit_key limit "
                + most)
        .params(name, behind)
        .query((row, index) -> new OfKey(TaskRows.text(row, "limit_key"), rule(row)))
        .list();
  }

  /** The numbers that some of these gates have. */
  Map<Gate.Id, Limit.Rule> of(Set<Gate.Id> gates) {
    Map<Gate.Id, Limit.Rule> rules = new HashMap<>();
    gates.stream()
        .collect(Collectors.groupingBy(Gate.Id::limit))
        .forEach((name, its) ->
            database
                .sql("select * from key_limit where limit_name = :name and limit_key {in :keys}")
                .param("name", name)
                .param(
                    "keys",
                    SqlValues.texts(its.stream().map(id -> String.valueOf(id.key())).toList()))
                .query(row -> {
                  rules.put(new Gate.Id(name, TaskRows.text(row, "limit_key")), rule(row));
                }));
    return rules;
  }

  /** Returns the stored definitions whose concurrency or rate is 0. */
  static List<String> pauses(Database database) {
    List<String> pauses = new ArrayList<>();
    database
        .sql("select distinct definition from key_limit")
        .query(row -> {
          Limit.Rule rule = rule(row);
          if (Objects.equals(rule.concurrent(), 0) || rule.perSecond() == 0) {
            pauses.add(TaskRows.text(row, "definition"));
          }
        });
    return pauses;
  }

  private static Limit.Rule rule(ResultSet row) throws SQLException {
    return JsonMapper.shared().readValue(TaskRows.text(row, "definition"), Limit.Rule.class);
  }
}
