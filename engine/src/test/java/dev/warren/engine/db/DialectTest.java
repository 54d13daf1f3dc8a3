package dev.warren.engine.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** Nothing here connects to a server. */
class DialectTest {
  @ParameterizedTest
  @CsvSource({
    "jdbc:aws-wrapper:postgresql://db/x, POSTGRESQL",
    "jdbc:p6spy:mysql://db/x, MYSQL",
    "jdbc:mariadb:sequential://db/x, MYSQL",
    "jdbc:sqlserver://mysql:1433,"
  })
  void aUrlNamesItsDatabaseAlsoBehindAWrapper(String url, Dialect dialect) {
    assertThat(Dialect.of(url)).isEqualTo(dialect);
  }

  @Test
  void eachTableOfAMigrationGetsItsFullName() throws IOException {
    for (Resource file :
        new PathMatchingResourcePatternResolver()
            .getResources("classpath*:dev/warren/engine/migration*/*.sql")) {
      Pattern.compile("create table (\\w+)")
          .matcher(file.getContentAsString(StandardCharsets.UTF_8))
          .results()
          .forEach(table -> assertThat(TableNames.ALL).contains(table.group(1)));
    }
  }

  @Test
  void columnsAndLiteralsAreNoTables() {
    String sql = "select task, t.task, 'from task' from task t join turn on turn.task_id = t.id";

    assertThat(TableNames.inSchema(sql, () -> "w"))
        .isEqualTo(
            "select task, t.task, 'from task' from \"w\".task t join \"w\".turn on turn.task_id = t.id");
    assertThat(TableNames.withPrefix(sql, "w"))
        .isEqualTo(
            "select task, t.task, 'from task' from `w_task` t join `w_turn` on `w_turn`.task_id = t.id");
  }

  @Test
  void onlyTheCallsInBracesDifferBetweenDatabases() {
    String sql =
        "select '{now}', {secondsBetween coalesce(a, b), {typed :c, bigint}} from task {index primary} where id {in :ids}";

    assertThat(render(Dialect.MYSQL, sql))
        .isEqualTo(
            "select '{now}', (0.000001 * (:c - coalesce(a, b))) from task force index (primary) where id in (:ids)");
    assertThat(render(Dialect.POSTGRESQL, sql))
        .isEqualTo(
            "select '{now}', extract(epoch from (cast(:c as bigint) - coalesce(a, b))) from task  where id = any(:ids)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"select {today}", "select {now 1}", "select {now"})
  void aCallThatNoMethodTakesIsRefusedOnEachDatabase(String sql) {
    assertThatThrownBy(() -> render(Dialect.H2, sql)).isInstanceOf(IllegalArgumentException.class);
  }

  private static String render(Dialect dialect, String sql) {
    return new SqlRenderer(dialect, UnaryOperator.identity()).render(sql);
  }

  @ParameterizedTest
  @CsvSource({
    "8.0.44, ROW, Upgrade",
    "10.6.23-MariaDB, ROW, Upgrade",
    "8.4.7, STATEMENT, binlog_format",
    "9.6.0, ROW, null",
    "11.8.3-MariaDB-log, MIXED, null"
  })
  void anUnfitServerIsRefusedWithTheRemedy(String version, String format, String remedy) {
    MySqlServer server =
        new MySqlServer(Map.of("version", version, "log_bin", "ON", "binlog_format", format));

    assertThat(String.valueOf(server.refusal())).contains(remedy);
  }
}
