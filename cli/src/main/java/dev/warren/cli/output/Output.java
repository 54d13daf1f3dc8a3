package dev.warren.cli.output;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Writes what the producer answered to standard output. Without {@code -o}, a terminal gets tables;
 * a program gets JSON, with one line per item of a list.
 */
public final class Output {

  private final PrintWriter out;
  private final @Nullable Format format;
  private final Terminal terminal;

  /** Creates the output; {@code format} is null if the user chose none. */
  public Output(PrintWriter out, @Nullable Format format, Terminal terminal) {
    this.out = out;
    this.format = format;
    this.terminal = terminal;
  }

  /** Writes a single object: in a table, one line per field. */
  public void object(JsonNode object, String json, String id) {
    switch (orDefault(Format.JSON)) {
      case TABLE -> fields(object);
      case ID -> out.println(clean(object.path(id).asString()));
      case CSV -> csv(List.of(object), Column.of(object.propertyNames().toArray(String[]::new)));
      case JSON, NDJSON -> out.println(json);
    }
    out.flush();
  }

  /** Writes a list; {@code json} is the whole answer, of which {@code rows} is a part. */
  public void list(List<JsonNode> rows, @Nullable String json, List<Column> columns, String id) {
    switch (orDefault(Format.NDJSON)) {
      case TABLE -> table(rows, columns);
      case ID -> rows.forEach(row -> out.println(clean(row.path(id).asString())));
      case CSV -> csv(rows, columns);
      case JSON -> out.println(json == null ? rows.toString() : json);
      case NDJSON -> rows.forEach(row -> out.println(row));
    }
    out.flush();
  }

  /** Writes a line as it is. */
  public void line(String text) {
    out.println(text);
    out.flush();
  }

  /** Whether nobody reads the output any more, as after {@code | head}. */
  public boolean isClosed() {
    return out.checkError();
  }

  private Format orDefault(Format elsewhere) {
    if (format != null) {
      return format;
    }
    return terminal.interactive() ? Format.TABLE : elsewhere;
  }

  private void fields(JsonNode object) {
    List<String> names = List.copyOf(object.propertyNames());
    int longest = names.stream().mapToInt(String::length).max().orElse(0);
    for (Column field : Column.of(names.toArray(String[]::new))) {
      String value = shown(field, object);
      if (!value.isEmpty()) {
        out.println(pad(field.title(), longest) + "  " + value);
      }
    }
  }

  private void table(List<JsonNode> rows, List<Column> columns) {
    List<List<String>> lines = new ArrayList<>();
    lines.add(columns.stream().map(Column::heading).toList());
    rows.forEach(row -> lines.add(columns.stream().map(column -> shown(column, row)).toList()));
    int[] widths =
        IntStream.range(0, columns.size())
            .map(i -> lines.stream().mapToInt(line -> line.get(i).length()).max().orElse(0))
            .toArray();
    for (List<String> line : lines) {
      String text =
          IntStream.range(0, widths.length)
              .mapToObj(i -> pad(line.get(i), widths[i]))
              .collect(Collectors.joining("  "))
              .stripTrailing();
      out.println(cut(text));
    }
  }

  private String shown(Column column, JsonNode row) {
    String text = clean(column.text(row));
    return column.isTime() && terminal.interactive() ? relative(text) : text;
  }

  private String cut(String text) {
    return text.length() <= terminal.width()
        ? text
        : text.substring(0, Math.max(0, terminal.width() - 1)) + "…";
  }

  private static String relative(String timestamp) {
    try {
      Duration age = Duration.between(Instant.parse(timestamp), Instant.now());
      String about = DurationFormat.approximate(age);
      return age.isNegative() ? "in " + about : about + " ago";
    } catch (DateTimeParseException e) {
      return timestamp;
    }
  }

  private void csv(List<JsonNode> rows, List<Column> columns) {
    out.println(columns.stream().map(Column::title).collect(Collectors.joining(",")));
    for (JsonNode row : rows) {
      out.println(
          columns.stream()
              .map(column -> quoted(column.text(row)))
              .collect(Collectors.joining(",")));
    }
  }

  private static String quoted(String value) {
    boolean plain = value.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
    return plain ? value : '"' + value.replace("\"", "\"\"") + '"';
  }

  /** Replaces control characters, so that the data of a task cannot steer the terminal. */
  public static String clean(String text) {
    return text.replaceAll("\\p{Cntrl}", "?");
  }

  private static String pad(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.length()));
  }
}
