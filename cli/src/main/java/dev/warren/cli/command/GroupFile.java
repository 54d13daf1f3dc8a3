package dev.warren.cli.command;

import dev.warren.cli.api.Body;
import dev.warren.cli.input.TextInput;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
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

  /**
   * Copies the input, and returns it as the body of a request.
   *
   * @param added the fields that options add, as JSON texts
   */
  Body fill(TextInput lines, Map<String, String> added) throws IOException {
    try (Writer writer = Files.newBufferedWriter(copy)) {
      for (String line = lines.line(); line != null; line = lines.line()) {
        writer.append(line).append('\n');
      }
    }
    Head head = head();
    if (!added.isEmpty() && head.length > 0) {
      add(head, added);
    }
    return Body.file(head.isBeforeItems ? "application/json" : "application/x-ndjson", copy);
  }

  /**
   * The text before the field {@code items}, or else the first object.
   *
   * @param length in characters; 0 if the input does not begin with an object
   */
  private record Head(int length, boolean isBeforeItems) {}

  /** The content tells the form, because a pipe has no name. */
  private Head head() throws IOException {
    try (JsonParser parser = JsonMapper.shared().createParser(Files.newBufferedReader(copy))) {
      if (parser.nextToken() == JsonToken.START_OBJECT) {
        int end = (int) parser.currentLocation().getCharOffset();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
          if (name.equals("items")) {
            return new Head(end, true);
          }
          parser.nextToken();
          parser.skipChildren().finishToken();
          end = (int) parser.currentLocation().getCharOffset();
        }
        return new Head((int) parser.currentLocation().getCharOffset(), false);
      }
    } catch (JacksonException e) {
      // the producer names line and column
    }
    return new Head(0, false);
  }

  /** Only the head is held in memory, because the items may be many. */
  private void add(Head head, Map<String, String> added) throws IOException {
    try (GroupFile changed = new GroupFile()) {
      try (Reader from = Files.newBufferedReader(copy);
          Writer to = Files.newBufferedWriter(changed.copy)) {
        StringBuilder text = new StringBuilder();
        while (text.length() < head.length) {
          text.append((char) from.read());
        }
        if (head.isBeforeItems) {
          String merged = LineSubmission.merged(text + "}", added);
          to.append(merged, 0, merged.length() - 1)
              .append(text.toString().strip().equals("{") ? "," : "");
        } else {
          to.append(LineSubmission.merged(text.toString(), added));
        }
        from.transferTo(to);
      }
      Files.move(changed.copy, copy, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  @Override
  public void close() {
    var unused = copy.toFile().delete();
  }
}
