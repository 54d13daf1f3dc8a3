package dev.warren.cli.command;

import dev.warren.cli.api.Body;
import dev.warren.cli.input.TextInput;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/**
 * A group's input as a temporary file in UTF-8. A submission may have to be repeated, and a pipe
 * can be read only once.
 */
final class GroupFile implements AutoCloseable {

  private final Path copy;

  GroupFile() throws IOException {
    copy = Files.createTempFile("warren-group-", ".json");
    copy.toFile().deleteOnExit(); // also after Ctrl-C
  }

  /** Copies the input, and returns it as the body of a request. */
  Body fill(TextInput lines) throws IOException {
    try (Writer writer = Files.newBufferedWriter(copy)) {
      for (String line = lines.line(); line != null; line = lines.line()) {
        writer.append(line).append('\n');
      }
    }
    return Body.file(hasItemsField() ? "application/json" : "application/x-ndjson", copy);
  }

  /** The content tells the form, because a pipe has no name. */
  private boolean hasItemsField() {
    try (JsonParser parser = JsonMapper.shared().createParser(copy)) {
      if (parser.nextToken() == JsonToken.START_OBJECT) {
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
          if (name.equals("items")) {
            return true;
          }
          parser.nextToken();
          parser.skipChildren();
        }
      }
    } catch (JacksonException e) {
      // the producer names line and column
    }
    return false;
  }

  @Override
  public void close() {
    var unused = copy.toFile().delete();
  }
}
