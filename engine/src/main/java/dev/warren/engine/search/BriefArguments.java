package dev.warren.engine.search;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.celery.PythonText;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.ShortText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/**
 * Reads the beginning of the arguments of tasks, for lists. Thread-safe; blocks for the database,
 * and throws {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <p>Uses a database that has its tables.
 */
public record BriefArguments(Database database) {

  private static final int LONGEST = 100;

  /** More is read than shown, because a secret is longer than what stands for it. */
  private static final String BEGINNING =
      "substr(c.args, 1, 2000) as args, substr(c.kwargs, 1, 2000) as kwargs";

  private static final String BEGINNINGS =
      """
      select t.id, t.task, t.group_id is not null and t.star as star,
        t.group_id is not null as part, false as observed, %1$s
      from task_content c join task t on t.id = c.task_id where c.task_id {in :ids}
      union all select c.id, c.task, false, false, true, %1$s from observed_task c where c.id {in :ids}
      """
          .formatted(BEGINNING);

  /** Also one that is cut off. */
  private static final Pattern ENVELOPE =
      Pattern.compile("\\{\"" + Envelope.MARK + "\".*?(\"data\":\"[^\"]*\"}|$)");

  /** Up to 100 characters for each task that has its arguments, also for observed tasks. */
  public Map<UUID, String> of(Collection<UUID> tasks) {
    return database.read(() -> {
      SecretCalls secrets = KnownSecrets.read(database);
      return database
          .sql(BEGINNINGS)
          .param("ids", SqlValues.ids(tasks))
          .query(
              TaskRows.mapBy(
                  "id", UUID.class, (row, index) -> ShortText.of(text(row, secrets), LONGEST)));
    });
  }

  private static String text(ResultSet row, SecretCalls secrets) throws SQLException {
    String task = Objects.toString(row.getString("task"), "");
    Content shown =
        new Content(
            Objects.toString(row.getString("args"), ""),
            Objects.toString(row.getString("kwargs"), ""));
    if (row.getBoolean("observed")) {
      return KnownSecrets.hideObserved(secrets, task, text(shown));
    }
    Boolean star = row.getBoolean("part") ? Boolean.valueOf(row.getBoolean("star")) : null;
    try {
      return text(KnownSecrets.hide(KnownSecrets.mark(secrets, task, star, shown)));
    } catch (JacksonException cutOff) {
      return Secrets.HIDDEN;
    }
  }

  private static String text(Content content) {
    boolean hasKeywords = !content.kwargs().isEmpty() && !content.kwargs().equals("{}");
    String all =
        hasKeywords ? (content.args() + " " + content.kwargs()).stripLeading() : content.args();
    return ENVELOPE.matcher(all).replaceAll(PythonText.ENCODED);
  }
}
