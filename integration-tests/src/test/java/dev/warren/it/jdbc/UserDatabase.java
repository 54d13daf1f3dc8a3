package dev.warren.it.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.it.kit.TestMysql;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.Turn;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;

/** The databases that an application may have. */
enum UserDatabase {
  H2,
  POSTGRESQL,
  MYSQL,
  MARIADB;

  /** The source of a test that runs on each database. MySQL and MariaDB take turns in CI. */
  static final String EACH = "dev.warren.it.jdbc.UserDatabase#ofThisTurn";

  static Stream<UserDatabase> ofThisTurn() {
    return Stream.concat(
        Stream.of(H2, POSTGRESQL),
        Turn.alternatives("warren.test.user-databases", List.of(MARIADB, MYSQL)).stream());
  }

  /** A pool on a new, empty database. */
  HikariDataSource newPool() {
    return pool(
        switch (this) {
          case H2 -> "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
          case POSTGRESQL -> TestPostgres.shared().newDatabase();
          case MYSQL -> TestMysql.shared(TestMysql.Kind.MYSQL).newDatabase();
          case MARIADB -> TestMysql.shared(TestMysql.Kind.MARIADB).newDatabase();
        });
  }

  HikariDataSource pool(String url) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setMinimumIdle(1);
    pool.setUsername(this == POSTGRESQL ? TestPostgres.USER : TestMysql.USER);
    pool.setPassword(this == POSTGRESQL ? TestPostgres.PASSWORD : "");
    return pool;
  }

  String vendor() {
    return name().toLowerCase(Locale.ROOT);
  }
}
