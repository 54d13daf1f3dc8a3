package dev.warren.cli.input;

import dev.warren.cli.exit.CliException;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The JSON values of a file or of standard input. All methods block, and throw {@link CliException}
 * if the input is empty, unreadable or not JSON. Not thread-safe.
 */
public final class JsonInput implements AutoCloseable {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          // Half of a pair then reaches the producer, which refuses it.
          .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
          .build();

  private final String name;
  private final JsonParser parser;

  /**
   * Opens the input at its first token.
   *
   * @param file {@code -} is standard input
   * @param encoding null for Unicode, whose forms Jackson tells apart
   */
  public JsonInput(Path file, @Nullable Charset encoding) {
    boolean isStandard = file.toString().equals("-");
    name = isStandard ? "standard input" : file.toString();
    try {
      // A channel would seek, which a pipe refuses.
      InputStream bytes = isStandard ? System.in : new FileInputStream(file.toFile());
      parser =
          encoding == null || encoding.name().startsWith("UTF-")
              ? JSON.createParser(bytes)
              : JSON.createParser(new InputStreamReader(bytes, encoding.newDecoder()));
    } catch (IOException | JacksonException e) {
      throw CliException.usage("cannot read " + e.getMessage());
    }
    if (advance() == null) {
      throw CliException.usage(name + " is empty");
    }
  }

  /** Returns the current token; null at the end. */
  public @Nullable JsonToken token() {
    return parser.currentToken();
  }

  /** Moves to the next token, and returns it; null at the end. */
  public @Nullable JsonToken advance() {
    return this.<@Nullable JsonToken>read(parser::nextToken);
  }

  /** Returns the name of the current field. */
  public String field() {
    return parser.currentName();
  }

  /** Returns the line of the current token, from 1. */
  public int line() {
    return parser.currentTokenLocation().getLineNr();
  }

  /** Reads the value at the current token as one line, with its numbers as they were written. */
  public String value() {
    return read(this::copy);
  }

  /** As {@link #value}, for the last one. */
  public String onlyValue() {
    String value = value();
    requireEnd();
    return value;
  }

  public void requireEnd() {
    if (advance() != null) {
      throw CliException.usage("line %d of %s: more than one JSON value".formatted(line(), name));
    }
  }

  private String copy() {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try (JsonGenerator out = JSON.createGenerator(text)) {
      do {
        if (parser.currentToken().isNumeric()) {
          out.writeNumber(parser.getString());
        } else {
          out.copyCurrentEvent(parser);
        }
      } while (!out.streamWriteContext().inRoot() && parser.nextToken() != null);
    }
    return text.toString(StandardCharsets.UTF_8);
  }

  private <T extends @Nullable Object> T read(Supplier<T> step) {
    try {
      return step.get();
    } catch (JacksonException e) {
      String cause = String.valueOf(e.getOriginalMessage());
      throw CliException.usage(
          "line %d of %s is not JSON: %s%s"
              .formatted(
                  parser.currentLocation().getLineNr(),
                  name,
                  cause,
                  cause.startsWith("Invalid UTF-")
                      ? ". Name its encoding, as --encoding windows-1252"
                      : ""));
    }
  }

  @Override
  public void close() {
    parser.close();
  }
}
