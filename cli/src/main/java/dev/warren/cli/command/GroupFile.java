package dev.warren.cli.command;

import dev.warren.cli.api.Body;
import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.input.JsonInput;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * A group as a temporary file, with a line for its head and one for each item. A submission may
 * have to be repeated, and a pipe can be read only once.
 */
final class GroupFile implements AutoCloseable {

  private final Path copy;

  GroupFile() throws IOException {
    copy = Files.createTempFile("warren-group-", ".json");
    copy.toFile().deleteOnExit(); // also after Ctrl-C
  }

  /**
   * Copies the input, and returns it as the body of a request.
   *
   * @param added the fields that options add, as JSON texts
   */
  Body fill(JsonInput input, Map<String, String> added) throws IOException {
    if (input.token() != JsonToken.START_OBJECT) {
      throw CliException.usage("a group begins with an object, as {\"task\": …, \"items\": […]}");
    }
    Map<String, String> head = new LinkedHashMap<>();
    try (GroupFile items = new GroupFile()) { // they may be many, and come before the task
      try (Writer lines = Files.newBufferedWriter(items.copy)) {
        split(input, head, lines);
      }
      Files.writeString(copy, LineSubmission.merged(JsonText.object(head), added) + "\n");
      try (OutputStream rest = Files.newOutputStream(copy, StandardOpenOption.APPEND)) {
        Files.copy(items.copy, rest);
      }
    }
    return Body.file("application/x-ndjson", copy);
  }

  /** The items are in the field {@code items}, or else they follow the object. */
  private static void split(JsonInput input, Map<String, String> head, Writer items)
      throws IOException {
    boolean hasItems = false;
    while (input.advance() == JsonToken.PROPERTY_NAME) {
      String field = input.field();
      if (input.advance() == JsonToken.START_ARRAY && field.equals("items")) {
        hasItems = true;
        copyUntil(JsonToken.END_ARRAY, input, items);
      } else if (field.equals("items")) {
        throw CliException.usage("items must be an array");
      } else {
        head.put(field, input.value());
      }
    }
    if (hasItems) {
      input.requireEnd();
    } else {
      copyUntil(null, input, items);
    }
  }

  private static void copyUntil(@Nullable JsonToken end, JsonInput input, Writer items)
      throws IOException {
    while (input.advance() != end) {
      items.append(input.value()).append('\n');
    }
  }

  @Override
  public void close() {
    var _ = copy.toFile().delete();
  }
}
