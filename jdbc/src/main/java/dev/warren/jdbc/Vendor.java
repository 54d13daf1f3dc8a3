package dev.warren.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/** The kind of the application's database. MariaDB counts as MySQL. */
enum Vendor {
  POSTGRESQL,
  MYSQL,
  H2;

  /** Takes no round trip. {@link JdbcTables} has refused all other databases. */
  static Vendor of(Connection connection) throws SQLException {
    return switch (connection.getMetaData().getDatabaseProductName()) {
      case "PostgreSQL" -> POSTGRESQL;
      case "H2" -> H2;
      default -> MYSQL;
    };
  }
}
