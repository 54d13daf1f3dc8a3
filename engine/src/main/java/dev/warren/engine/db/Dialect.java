package dev.warren.engine.db;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of database that can keep the store. A statement is written once, in the SQL that H2
 * and PostgreSQL share, with plain table names. The connections of the pool do the rest.
 */
public enum Dialect {
  /** Runs statements as they are. The store has a database of its own. */
  H2,
  /** See {@link PostgresConnections}. */
  POSTGRESQL,
  /** MySQL and MariaDB; see {@link MySqlTranslator} for what a statement must avoid. */
  MYSQL;

  /** A wrapping driver puts its name in front, as in {@code jdbc:aws-wrapper:postgresql://}. */
  private static final Pattern SERVER =
      Pattern.compile("jdbc[\\w+-]*:(?:[\\w-]+:)*?(postgresql|mysql|mariadb)[:+]");

  /** Returns the dialect of a JDBC URL, or null if the store cannot use that database. */
  public static @Nullable Dialect of(String url) {
    if (url.startsWith("jdbc:h2:")) {
      return H2;
    }
    Matcher server = SERVER.matcher(url);
    if (!server.lookingAt()) {
      return null;
    }
    return server.group(1).equals("postgresql") ? POSTGRESQL : MYSQL;
  }

  /** Returns false if {@code like} tries every way to spread a text over several wildcards. */
  public boolean hasFastLike() {
    return this != H2;
  }
}
