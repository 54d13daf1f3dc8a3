package dev.warren.it.store;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.it.kit.AppProcess;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.ProjectFiles;
import dev.warren.it.kit.TestMysql;
import dev.warren.it.kit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A store that a release has written, restored from the dump that {@code stores/record.py} makes.
 * All timestamps are moved by the dump's age, so that nothing in it is old or in the future.
 */
public final class ReleasedStore {

  /** The queue that had a worker. */
  static final String BUSY = "released-busy";

  /** The queue that had no worker, and that a release with pauses has paused. */
  static final String IDLE = "released-idle";

  /** The queue that was full, so that its tasks wait in the outbox. */
  static final String FULL = "released-full";

  private static final JsonMapper JSON = new JsonMapper();
  private static final Pattern TIMESTAMP =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)([ T])(\\d\\d:\\d\\d:\\d\\d)");

  /** A time in a row of MySQL, which is a number of microseconds since 1970. */
  private static final Pattern MICROSECONDS = Pattern.compile("(?<=[(,])\\d{16}(?=[,)])");

  private final String url;
  private final String user;
  private final JsonNode recorded;
  private final Duration shift;

  /**
   * @param vendor {@code h2}, {@code postgresql}, {@code mysql} or {@code mariadb}
   * @param folder takes the file of H2
   */
  ReleasedStore(String release, String vendor, Path folder) throws IOException {
    this(release, vendor, folder, Duration.ZERO);
  }

  /** As above, but as if the release had stopped this long ago. */
  public ReleasedStore(String release, String vendor, Path folder, Duration downtime)
      throws IOException {
    Path stores = ProjectFiles.module("integration-tests/src/test/resources/stores");
    String answers = Files.readString(stores.resolve(release + "-" + vendor + ".json"));
    Instant at = Instant.parse(JSON.readTree(answers).path("at").asString());
    long age = Duration.between(at, Instant.now()).minus(downtime).toSeconds();
    shift = Duration.ofSeconds(age);
    boolean isH2 = vendor.equals("h2");
    recorded = JSON.readTree(moved(answers, age));
    user = isH2 ? "" : TestPostgres.USER;
    url =
        switch (vendor) {
          case "h2" -> h2Url(folder);
          case "mysql" -> TestMysql.shared(TestMysql.Kind.MYSQL).newDatabase();
          case "mariadb" -> TestMysql.shared(TestMysql.Kind.MARIADB).newDatabase();
          default -> TestPostgres.shared().newDatabase();
        };
    try (HikariDataSource restoring = open()) {
      if (isMysql()) {
        restoring.addDataSourceProperty("allowMultiQueries", "true");
      }
      new JdbcTemplate(restoring)
          .execute(moved(Files.readString(stores.resolve(release + "-" + vendor + ".sql")), age));
    }
  }

  /** The store of a producer that keeps its data in this folder. */
  public static String h2Url(Path folder) {
    return "jdbc:h2:file:%s/producer;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE".formatted(folder);
  }

  /** How far the timestamps were moved. */
  public Duration shift() {
    return shift;
  }

  private static String moved(String text, long seconds) {
    String numbers =
        MICROSECONDS
            .matcher(text)
            .replaceAll(
                found -> String.valueOf(Long.parseLong(found.group()) + seconds * 1_000_000));
    return TIMESTAMP
        .matcher(numbers)
        .replaceAll(found ->
            LocalDateTime.parse(found.group(1) + "T" + found.group(3))
                .plusSeconds(seconds)
                .format(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
                .replace("T", found.group(2)));
  }

  /** A connection of the test's own. With H2, close it before a producer's process starts. */
  public HikariDataSource open() {
    HikariDataSource source = new HikariDataSource();
    source.setJdbcUrl(url);
    source.setUsername(user);
    source.setPassword(password());
    source.setMinimumIdle(1);
    return source;
  }

  /** Runs today's migrations. */
  void migrate() {
    if (isMysql()) {
      MysqlDatabase.open(url, 0).close();
      return;
    }
    try (HikariDataSource source = open()) {
      StoreFixture.upgrade(source);
    }
  }

  /** Returns the names that the store's tables have in SQL. */
  List<String> tables(JdbcTemplate jdbc) {
    return jdbc.queryForList(
        "select table_name from information_schema.tables where table_schema = "
            + (isMysql() ? "database()" : "'public'"),
        String.class);
  }

  /** Returns the name that one of the store's tables has in SQL. */
  String table(String name) {
    return isMysql() ? "warren_" + name : name;
  }

  private boolean isMysql() {
    return url.matches("jdbc:(mysql|mariadb):.*");
  }

  private String password() {
    return user.isEmpty() ? "" : TestPostgres.PASSWORD;
  }

  /** Today's producer on this store. */
  ProducerProcess.Spec producer(String broker) {
    return in(withQueues(ProducerProcess.on(broker)));
  }

  /** Gives this store to a producer. */
  public ProducerProcess.Spec in(ProducerProcess.Spec producer) {
    return producer.database(url, user, password());
  }

  /** The release's queues, with room for everything. */
  <S extends AppProcess.Spec<S>> S withQueues(S spec) {
    return spec.queue(IDLE, 10_000).queue(FULL, 10_000).queue(BUSY, 10_000);
  }

  /** What the release has answered, by the path below {@code /api/v1}. */
  JsonNode answers() {
    return recorded.path("answers");
  }

  /** What was submitted: each with its path, idempotency key, body, and the id that it got. */
  JsonNode requests() {
    return recorded.path("requests");
  }
}
