package dev.warren.engine.schema;

import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.LaterSteps;
import dev.warren.wire.step.RepairState;
import dev.warren.wire.step.StepKeys;
import dev.warren.wire.step.StepRecord;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Fills the columns of tries and undo calls. Up to 048412c6, each try of a child had a row with a
 * suffix, and an undo call had the hash of its step in the place of a child.
 */
final class V42__steps_without_suffixes extends BaseJavaMigration {
  private static final Pattern LATER_TRY =
      Pattern.compile("(?s)(.*) \\(try ([2-9]|[1-9][0-9]{1,8})\\)");

  // These have marked the names of the code that looked like those of tries.
  private static final String FIRST = " (try 1)";
  private static final String CHILD = " (child)";

  private record Row(
      String name,
      int number,
      String kind,
      @Nullable UUID child,
      @Nullable String error,
      @Nullable String tried,
      boolean isLoose) {
    String stem() {
      Matcher later = LATER_TRY.matcher(name);
      return later.matches() ? later.group(1) : name;
    }

    int tryNumber() {
      Matcher later = LATER_TRY.matcher(name);
      return later.matches() ? Integer.parseInt(later.group(2)) : 1;
    }

    boolean isChild() {
      return kind.equals("CHILD") || (kind.equals("ATTEMPT") && (tried == null || child != null));
    }

    boolean hasLeftItsMethod() {
      return kind.equals("ATTEMPT")
          && FailedStep.read(tried).tries() == 0
          && !FailedStep.COMMITTING.equals(error);
    }
  }

  @Override
  public void migrate(Context context) {
    JdbcClient jdbc =
        JdbcClient.create(new SingleConnectionDataSource(context.getConnection(), true));
    jdbc.sql(
            "select distinct task_id from task_step where name like '% (try %)' or kind = 'ATTEMPT'"
                + " or (kind = 'UNDO' and child_id <> ?)")
        .param(new UUID(0, 1)) // the mark of a call outside steps
        .query((row, index) -> TaskRows.uuid(row, "task_id"))
        .list()
        .forEach(id -> new Steps(jdbc, id).migrate());
  }

  private record Steps(JdbcClient jdbc, UUID task) {
    void migrate() {
      List<Row> rows = rows();
      nameOwners(rows);
      Set<String> ofTheCode =
          rows.stream()
              .filter(row -> !row.isChild() || row.stem().endsWith(FIRST))
              .map(row -> without(FIRST, row.stem()))
              .collect(Collectors.toSet());
      rows.stream()
          .filter(row -> row.isChild() && !ofTheCode.contains(row.stem()))
          .collect(Collectors.groupingBy(Row::stem))
          .forEach(this::mergeTries);
      unescape(rows(), rows.stream().filter(row -> row.tryNumber() > 1).toList());
      askForChoice(rows());
    }

    private List<Row> rows() {
      return jdbc.sql(
              "select name, step_number, kind, child_id, error_type, loose, case when kind = 'ATTEMPT'"
                  + " then step_value end as tried from task_step where task_id = ? order by step_number")
          .param(task)
          .query((row, index) ->
              new Row(
                  TaskRows.text(row, "name"),
                  row.getInt("step_number"),
                  TaskRows.text(row, "kind"),
                  row.getObject("child_id", UUID.class),
                  row.getString("error_type"),
                  row.getString("tried"),
                  row.getBoolean("loose")))
          .list();
    }

    private void nameOwners(List<Row> rows) {
      Map<Long, String> names = new HashMap<>();
      rows.forEach(row -> names.put(StepKeys.hash(row.name), row.name));
      for (Row undo : rows) {
        UUID mark = undo.kind.equals("UNDO") ? undo.child : null;
        String owner = mark == null ? null : names.get(mark.getMostSignificantBits());
        if (owner != null) {
          jdbc.sql("update task_step set undo_of = ? where task_id = ? and name = ?")
              .params(owner, task, undo.name)
              .update();
        }
      }
    }

    /** Keeps the latest try that has begun, under the name of the child. */
    private void mergeTries(String child, List<Row> all) {
      List<Row> tries =
          all.stream().sorted(Comparator.comparingInt(Row::tryNumber).reversed()).toList();
      Row last = tries.get(0);
      if (last.tryNumber() == 1 || tries.stream().skip(1).anyMatch(row -> row.error == null)) {
        return;
      }
      boolean isDue = last.kind.equals("ATTEMPT");
      Row kept = isDue && last.child == null && tries.size() > 1 ? tries.get(1) : last;
      for (Row row : tries) {
        if (!row.equals(kept)) {
          jdbc.sql("delete from task_step where task_id = ? and name = ?")
              .params(task, row.name)
              .update();
        }
      }
      jdbc.sql(
              "update task_step set try_number = nullif(cast(? as integer), 1)"
                  + (isDue ? ", kind = 'ATTEMPT', step_value = null" : "")
                  + " where task_id = ? and name = ?")
          .params(kept.tryNumber(), task, kept.name)
          .update();
      rename(kept, child);
    }

    /**
     * Gives the steps the names that their code has for them.
     *
     * @param numbered the rows whose names have looked like those of later tries
     */
    private void unescape(List<Row> rows, List<Row> numbered) {
      Set<String> taken = rows.stream().map(Row::name).collect(Collectors.toSet());
      for (Row row : rows) {
        String first = without(FIRST, row.name);
        String child = without(CHILD, row.name);
        if (LATER_TRY.matcher(first).matches() && taken.add(first)) {
          rename(row, first);
        } else if (row.isChild()
            && numbered.stream().anyMatch(other -> other.stem().equals(child))
            && taken.add(child)) {
          rename(row, child);
        }
      }
    }

    private void rename(Row row, String name) {
      jdbc.sql("update task_step set name = ? where task_id = ? and name = ?")
          .params(name, task, row.name)
          .update();
      jdbc.sql("update task_step set undo_of = ? where task_id = ? and undo_of = ?")
          .params(name, task, row.name)
          .update();
      if (row.child != null) {
        jdbc.sql("update task set parent_step = ? where id = ? and parent_id = ?")
            .params(name, row.child, task)
            .update();
      }
    }

    /** The steps behind a failure were marked like those of other threads, so both count. */
    private void askForChoice(List<Row> rows) {
      Row failed = rows.stream().filter(Row::hasLeftItsMethod).findFirst().orElse(null);
      if (failed == null) {
        return;
      }
      List<String> later =
          rows.stream()
              .filter(row -> row.isLoose && row.number > failed.number)
              .filter(row -> !Set.of("UNDO", "SLEEP", "ATTEMPT").contains(row.kind))
              .map(Row::name)
              .filter(name -> !name.startsWith(StepRecord.SINCE))
              .toList();
      RepairState undecided = new RepairState("", 0, new LaterSteps(failed.name, later));
      jdbc.sql(
              "select durable_state from task where id = ? and durable_state is not null"
                  + " and (wait_reason = 'repair' or state in ('FAILED', 'REVOKED'))")
          .param(task)
          .query((row, index) -> DurableState.read(row.getString("durable_state")))
          .optional()
          .filter(state -> !later.isEmpty())
          .ifPresent(state ->
              jdbc.sql("update task set durable_state = ? where id = ?")
                  .param(state.with(state.story().repaired(undecided)).text())
                  .param(task)
                  .update());
    }
  }

  private static String without(String suffix, String name) {
    return name.endsWith(suffix) ? name.substring(0, name.length() - suffix.length()) : name;
  }
}
