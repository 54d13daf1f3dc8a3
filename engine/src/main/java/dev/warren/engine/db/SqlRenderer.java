package dev.warren.engine.db;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Turns a statement of the store into the text that its server gets. It makes the calls of the
 * {@link Dialect} that stand in braces, and gives the tables their full names. Thread-safe.
 *
 * <p>A call is a method's name, a space, and arguments with commas between them. Calls may be
 * nested. Braces in a text literal are text.
 */
final class SqlRenderer {
  private static final int MAX_CACHED = 2000;

  private final Dialect dialect;
  private final UnaryOperator<String> withFullNames;
  private final Map<String, String> cache = new ConcurrentHashMap<>();

  /**
   * @param withFullNames one of the methods of {@link TableNames}; may block
   */
  SqlRenderer(Dialect dialect, UnaryOperator<String> withFullNames) {
    this.dialect = dialect;
    this.withFullNames = withFullNames;
  }

  String render(String statement) {
    String sql = cache.get(statement);
    if (sql == null) {
      sql = withFullNames.apply(expand(statement));
      if (cache.size() > MAX_CACHED) {
        cache.clear();
      }
      cache.put(statement, sql);
    }
    return sql;
  }

  /** Makes the calls, and leaves the names of the tables. */
  String expand(String statement) {
    StringBuilder sql = new StringBuilder();
    int start = 0;
    for (int open = next(statement, start, '{'); open >= 0; open = next(statement, start, '{')) {
      int close = endOfPart(statement, open + 1, '}');
      if (close == statement.length()) {
        throw new IllegalArgumentException("a brace is not closed: " + statement);
      }
      sql.append(statement, start, open).append(call(statement.substring(open + 1, close)));
      start = close + 1;
    }
    return sql.append(statement, start, statement.length()).toString();
  }

  private String call(String text) {
    int end = endOfPart(text, 0, ' ');
    String method = text.substring(0, end);
    List<String> arguments = new ArrayList<>();
    for (int start = end + 1; start < text.length(); start = end + 1) {
      end = endOfPart(text, start, ',');
      arguments.add(expand(text.substring(start, end).strip()));
    }
    return switch (method + "/" + arguments.size()) {
      case "now/0" -> dialect.now();
      case "epoch/0" -> dialect.epoch();
      case "seconds/1" -> dialect.seconds(arguments.get(0));
      case "secondsBetween/2" -> dialect.secondsBetween(arguments.get(0), arguments.get(1));
      case "typed/2" -> dialect.typed(arguments.get(0), arguments.get(1));
      case "asText/1" -> dialect.asText(arguments.get(0));
      case "asUuid/1" -> dialect.asUuid(arguments.get(0));
      case "joined/1" -> dialect.joined(arguments.get(0));
      case "quoted/1" -> dialect.quoted(arguments.get(0));
      case "in/1" -> dialect.in(arguments.get(0));
      case "index/1" -> dialect.index(arguments.get(0));
      case "onlyIndex/1" -> dialect.onlyIndex(arguments.get(0));
      case "indexOrder/1" -> dialect.indexOrder(arguments.get(0));
      case "filter/1" -> dialect.filter(arguments.get(0));
      case "deleteFrom/2" -> dialect.deleteFrom(arguments.get(0), arguments.get(1));
      case "ifAbsent/1" -> dialect.ifAbsent(arguments.get(0));
      case "explain/0" -> dialect.explain();
      default -> throw new IllegalArgumentException("the dialect has no such method: " + text);
    };
  }

  /** Returns the next place of a character outside text literals, or -1. */
  private static int next(String sql, int start, char wanted) {
    boolean isLiteral = false;
    for (int i = start; i < sql.length(); i++) {
      isLiteral ^= sql.charAt(i) == '\'';
      if (!isLiteral && sql.charAt(i) == wanted) {
        return i;
      }
    }
    return -1;
  }

  /** Returns the next place of a character outside literals and brackets, or the text's length. */
  private static int endOfPart(String sql, int start, char wanted) {
    boolean isLiteral = false;
    int depth = 0;
    for (int i = start; i < sql.length(); i++) {
      char letter = sql.charAt(i);
      isLiteral ^= letter == '\'';
      if (isLiteral) {
        continue;
      }
      if (depth == 0 && letter == wanted) {
        return i;
      }
      depth += letter == '(' || letter == '{' ? 1 : letter == ')' || letter == '}' ? -1 : 0;
    }
    return sql.length();
  }
}
