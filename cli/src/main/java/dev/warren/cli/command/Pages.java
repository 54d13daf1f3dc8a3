package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Column;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** How much of a long list to read: the first items, or all pages. */
final class Pages {

  private static final int PAGE = 1000;

  @Option(
      names = {"-n", "--limit"},
      paramLabel = "N",
      description = "The most items to show. Default: 50")
  private @Nullable Integer most;

  @Option(names = "--all", description = "Show all items")
  private boolean all;

  /** The items of a list, and one answer that has them all. */
  record Items(List<JsonNode> rows, String json) {}

  /**
   * Reads and writes a list.
   *
   * @param path the list's path; {@code query} holds its other parameters
   * @param field the field of the answer that has the items
   */
  int show(
      ApiCommand command, String path, List<String> query, String field, List<Column> columns) {
    Items items = read(command.api(), path, query, field);
    command.output().list(items.rows, items.json, columns, "id");
    return ExitCode.DONE;
  }

  /** Reads a list, with the parameters of {@link #show}. */
  Items read(Api api, String path, List<String> query, String field) {
    CliException.refuseIf(all && most != null, "give either --all or --limit");
    int limit = most == null ? 50 : most;
    List<JsonNode> rows = new ArrayList<>();
    String cursor = "";
    Answer page;
    do {
      int size = all ? PAGE : Math.min(PAGE, limit - rows.size());
      List<String> parameters = new ArrayList<>(query);
      parameters.add("limit=" + size);
      add(parameters, "cursor", cursor.isEmpty() ? null : cursor);
      page = api.get(path + "?" + String.join("&", parameters));
      page.json().path(field).forEach(rows::add);
      cursor = page.json().path("next").asString("");
    } while (!cursor.isEmpty() && (all || rows.size() < limit));
    boolean onePage = page.json().path(field).size() == rows.size();
    return new Items(rows, onePage ? page.text() : "{\"" + field + "\":" + rows + "}");
  }

  /** Adds a parameter to a query, unless its value is null. */
  static void add(List<String> query, String name, @Nullable String value) {
    if (value != null) {
      query.add(name + "=" + Api.encoded(value));
    }
  }
}
