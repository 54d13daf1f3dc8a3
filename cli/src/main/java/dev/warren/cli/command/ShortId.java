package dev.warren.cli.command;

import dev.warren.cli.api.Api;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import java.util.List;
import java.util.regex.Pattern;

/** The last group of a task's id. The first groups are a time, which many tasks share. */
final class ShortId {
  private static final Pattern SHAPE = Pattern.compile("[0-9a-fA-F]{12}");

  private static final Pattern PARENT = Pattern.compile("(?<=\\bparent:)" + SHAPE + "(?!\\S)");

  private ShortId() {}

  static String of(String id) {
    return id.substring(id.lastIndexOf('-') + 1);
  }

  /**
   * Returns the id that ends so, or that a Celery client has named so. Other text stays as it is.
   */
  static String resolve(Api api, String given) {
    CliException.refuseIf(
        given.matches("[0-9a-fA-F]{6,11}"), "give a task's whole id, or its last 12 digits");
    if (!SHAPE.matcher(given).matches()) {
      return given;
    }
    List<String> ids =
        api.get("tasks?source=all&limit=2&q=" + Api.encoded("id:*" + given + "," + given))
            .json()
            .path("tasks")
            .valueStream()
            .map(task -> task.path("id").asString())
            .toList();
    if (ids.size() > 1) {
      throw CliException.usage(
          "several ids end with %s; give a whole one: %s".formatted(given, String.join(", ", ids)));
    }
    if (ids.isEmpty()) {
      throw new CliException(ExitCode.NOT_FOUND, "no task has an id that ends with " + given);
    }
    return ids.get(0);
  }

  /** The path of a task in the API. */
  static String path(Api api, String given) {
    return "tasks/" + Api.encoded(resolve(api, given));
  }

  /** Returns a search in which each parent has its whole id. */
  static String inSearch(Api api, String search) {
    return PARENT.matcher(search).replaceAll(found -> resolve(api, found.group()));
  }
}
