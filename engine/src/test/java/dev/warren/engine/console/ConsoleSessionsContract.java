package dev.warren.engine.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.db.Database;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** The sessions of the console, with any database. */
public abstract class ConsoleSessionsContract {

  private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");
  private static final ConsoleSessions.Entry OF_KEY =
      new ConsoleSessions.Entry("a".repeat(64), "ops", "b".repeat(64), List.of(), NOON);
  private static final ConsoleSessions.Entry OF_TOKEN =
      new ConsoleSessions.Entry(
          "c".repeat(64), "jwt:ann", null, List.of("read", "read-args"), NOON.plusSeconds(1));

  protected abstract DataSource emptyDatabase();

  @Test
  void aSessionIsFoundUntilItIsDeleted() {
    ConsoleSessions sessions = new ConsoleSessions(new Database(emptyDatabase()));
    sessions.add(OF_KEY);
    sessions.add(OF_TOKEN);

    assertThat(sessions.find(OF_KEY.id())).contains(OF_KEY);
    assertThat(sessions.find(OF_TOKEN.id())).contains(OF_TOKEN);
    sessions.delete(OF_KEY.id());

    assertThat(sessions.find(OF_KEY.id())).isEmpty();
  }

  @Test
  void expiredSessionsAreDeleted() {
    ConsoleSessions sessions = new ConsoleSessions(new Database(emptyDatabase()));
    sessions.add(OF_KEY);
    sessions.add(OF_TOKEN);

    sessions.prune(NOON);

    assertThat(sessions.find(OF_KEY.id())).isEmpty();
    assertThat(sessions.find(OF_TOKEN.id())).isPresent();
  }
}
