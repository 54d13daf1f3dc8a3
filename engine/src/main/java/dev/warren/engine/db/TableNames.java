package dev.warren.engine.db;

import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives the tables in a statement their full names. The statement then needs no search path, and
 * cannot reach a table of the application, whichever session a pooler sends it to.
 */
public final class TableNames {
  /** A migration that creates a table adds it here. */
  static final List<String> ALL =
      List.of(
          """
          admission_lock audit bulk_operation console_session engine_lease error_group flow_limit
          gate idempotency instance_lease intake_mark item_error key_limit known_queue lane lane_set
          limit_value observed_task producer_instance queue_pause schedule schedule_run
          store_identity task task_alias task_attempt task_chunk task_content task_group task_key
          task_label task_log task_output task_recipient task_secret task_series task_signal
          task_step turn turn_request migration_step\
          """
              .split("\\s+", -1));

  private static final String ANY = "(?<table>" + String.join("|", ALL) + ")";

  /** Each pattern matches text literals too, so that nothing inside them is taken for a table. */
  private static final String LITERAL = "'[^']*'|";

  private static final Pattern TABLE =
      Pattern.compile(
          LITERAL
              + "\\b(?<before>(?:from|join|into|update|table|references|if not exists|index \\w+ on)\\s+)"
              + ANY
              + "(?![\\w.])");
  private static final Pattern QUALIFIER =
      Pattern.compile(LITERAL + "(?<![\\w.])(?<before>)" + ANY + "(?=\\.)");

  private TableNames() {}

  /**
   * Turns {@code from task} into {@code from "warren".task}.
   *
   * @param schema is asked only if the statement names a table
   */
  static String inSchema(String sql, Supplier<String> schema) {
    return replace(TABLE, sql, table -> '"' + schema.get().replace("\"", "\"\"") + "\"." + table);
  }

  /** Turns {@code from task} into {@code from `warren_task`}, and likewise {@code task.id}. */
  public static String withPrefix(String sql, String schema) {
    UnaryOperator<String> prefixed = table -> '`' + schema + '_' + table + '`';
    return replace(QUALIFIER, replace(TABLE, sql, prefixed), prefixed);
  }

  private static String replace(Pattern pattern, String sql, UnaryOperator<String> fullName) {
    return pattern
        .matcher(sql)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group("table") == null
                    ? found.group()
                    : found.group("before") + fullName.apply(found.group("table"))));
  }
}
