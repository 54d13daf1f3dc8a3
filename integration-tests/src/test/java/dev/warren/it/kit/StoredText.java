package dev.warren.it.kit;

import dev.warren.engine.db.Dialect;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** Finds what an erasure has left. */
public final class StoredText {
  private StoredText() {}

  /**
   * Returns the tables that have a text in any column, also in hex, and "blob" if a blob has it.
   */
  public static Set<String> placesOf(String text, Path blobs, DataSource... databases)
      throws IOException {
    String hex = HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    Set<String> places = new TreeSet<>();
    for (DataSource source : databases) {
      JdbcTemplate sql = new JdbcTemplate(source);
      boolean isMysql =
          Boolean.TRUE.equals(
              sql.execute(
                  (Connection one) -> Dialect.of(one.getMetaData().getURL()) == Dialect.MYSQL));
      String quote = isMysql ? "`" : "\"";
      for (String table :
          sql.queryForList(
              "select table_name from information_schema.tables where lower(table_schema) = "
                  + (isMysql ? "database()" : "'public'"),
              String.class)) {
        if (sql.queryForList("select * from " + quote + table + quote).stream()
            .flatMap(row -> row.values().stream())
            .map(value ->
                value instanceof byte[] bytes
                    ? new String(bytes, StandardCharsets.UTF_8)
                    : String.valueOf(value))
            .anyMatch(
                value -> value.contains(text) || value.toLowerCase(Locale.ROOT).contains(hex))) {
          places.add(table.toLowerCase(Locale.ROOT).replaceFirst("^warren_(?!once|outbox)", ""));
        }
      }
    }
    try (Stream<Path> files = Files.list(blobs)) {
      for (Path file : files.toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
          places.add("blob");
        }
      }
    }
    return places;
  }
}
