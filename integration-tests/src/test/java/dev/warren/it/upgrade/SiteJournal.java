package dev.warren.it.upgrade;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tables in the user's database: the calls that were accepted, and what their tasks have done. */
record SiteJournal(JdbcTemplate jdbc, String side) {

  /** A call that was accepted. Its tag is {@code KIND-CALLER-NUMBER}. */
  record Call(String tag, String id) {}

  /** Something that a task has done, on the old or the new side. */
  record Effect(String tag, String what, String detail, String side) {}

  void createTables() {
    jdbc.execute(
        """
        create table accepted (place bigserial, tag text not null, id text not null);
        create table effect (place bigserial, tag text, what text, detail text, side text);
        create index on effect (tag)
        """);
  }

  void accept(String tag, Object id) {
    jdbc.update("insert into accepted (tag, id) values (?, ?)", tag, id.toString());
  }

  int note(String tag, String what) {
    return note(tag, what, "");
  }

  /** Returns how often this has happened now. */
  int note(String tag, String what, String detail) {
    jdbc.update(
        "insert into effect (tag, what, detail, side) values (?, ?, ?, ?)",
        tag,
        what,
        detail,
        side);
    return jdbc.queryForObject(
        "select count(*) from effect where tag = ? and what = ?", Integer.class, tag, what);
  }

  int count(String rows) {
    return jdbc.queryForObject("select count(*) from " + rows, Integer.class);
  }

  List<Call> calls() {
    return jdbc.query(
        "select tag, id from accepted order by place",
        (row, number) -> new Call(row.getString(1), row.getString(2)));
  }

  List<Effect> effects() {
    return jdbc.query(
        "select tag, what, detail, side from effect order by place",
        (row, number) ->
            new Effect(row.getString(1), row.getString(2), row.getString(3), row.getString(4)));
  }

  Map<String, List<Effect>> effectsByTag() {
    return effects().stream().collect(Collectors.groupingBy(Effect::tag));
  }
}
