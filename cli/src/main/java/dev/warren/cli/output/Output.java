package dev.warren.cli.output;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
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
      case ID -> id(object.path(id));
      case CSV -> csv(List.of(object), Column.of(object.propertyNames().toArray(String[]::new)));
      case JSON, NDJSON -> out.println(SafeText.json(json));
    }
    out.flush();
  }

  /** Writes a list; {@code json} is the whole answer, of which {@code rows} is a part. */
  public void list(List<JsonNode> rows, @Nullable String json, List<Column> columns, String id) {
    switch (orDefault(Format.NDJSON)) {
      case TABLE -> table(rows, columns);
      case ID -> rows.forEach(row -> id(row.path(id)));
      case CSV -> csv(rows, columns);
      case JSON -> out.println(SafeText.json(json == null ? rows.toString() : json));
      case NDJSON -> rows.forEach(row -> out.println(SafeText.json(row.toString())));
    }
    out.flush();
  }

  /** Writes objects one by one. CSV has one header for all, so it is written at the end. */
  public final class Series implements AutoCloseable {
    private final List<JsonNode> rows = new ArrayList<>();

    /** Writes an object, or keeps it for the end. */
    public void add(JsonNode object, String json) {
      if (format == Format.CSV) {
        rows.add(object);
      } else {
        object(object, json, "id");
      }
    }

    @Override
    public void close() {
      if (!rows.isEmpty()) {
        String[] fields =
            rows.stream()
                .flatMap(row -> row.propertyNames().stream())
                .distinct()
                .toArray(String[]::new);
        list(rows, null, Column.of(fields), "id");
      }
    }
  }

  /** Begins a series of objects; the format {@code id} shows their field {@code id}. */
  public Series series() {
    return new Series();
  }

  /** Whether the user has chosen one of these formats. */
  public boolean isChosen(Format... formats) {
    return Arrays.asList(formats).contains(format);
  }

  /** Whether the output is for a person: tables, and text. */
  public boolean isForPeople() {
    return orDefault(Format.JSON) == Format.TABLE;
  }

  /** Writes a line of JSON. */
  public void json(String json) {
    line(SafeText.json(json));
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

  private void id(JsonNode id) {
    if (!id.isMissingNode() && !id.isNull()) {
      out.println(SafeText.line(id.asString()));
    }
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
      out.println(terminal.cut(text));
    }
  }

  private String shown(Column column, JsonNode row) {
    String text = SafeText.line(column.forPeople(row));
    return column.isTime() && terminal.interactive() ? relative(text) : text;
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
              .map(column -> SafeText.cell(column.text(row)))
              .collect(Collectors.joining(",")));
    }
  }

  private static String pad(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.length()));
  }
}
