package dev.warren.wire.celery;

import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.StyledValue;
import dev.warren.wire.codec.SubtypeNames;
import dev.warren.wire.codec.WrittenValue;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.RawValue;

/**
 * Writes values like Python's {@code repr}, truncated to a length, so that monitors show Java and
 * Python tasks in the same format. Never throws, whatever a value's own methods do.
 */
public final class PythonText {

  /** What stands for a value that a payload codec has changed. */
  public static final String ENCODED = "[encoded]";

  private static final int DEEPEST = 20;
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build();

  private final int longest;
  private final StringBuilder out = new StringBuilder();

  private PythonText(int longest) {
    this.longest = longest;
  }

  /** A value, as in {@code {'a': [1, True, None]}}. */
  public static String of(@Nullable Object value, int longest) {
    PythonText text = new PythonText(longest);
    try {
      text.write(value, 0);
    } catch (RuntimeException | StackOverflowError e) {
      return value == null ? "None" : "<" + value.getClass().getSimpleName() + ">";
    }
    return cut(text.out.toString(), longest);
  }

  /** Positional arguments, as in {@code (2, 2)} and {@code (2,)}. */
  public static String tuple(List<? extends @Nullable Object> values, int longest) {
    String list = of(values, longest);
    if (!list.startsWith("[") || !list.endsWith("]")) {
      return list.startsWith("[") ? "(" + list.substring(1) : list;
    }
    return "(" + list.substring(1, list.length() - 1) + (values.size() == 1 ? ",)" : ")");
  }

  /** Truncates a text, and replaces lone surrogates, which JSON cannot carry. */
  public static String cut(String text, int longest) {
    String cut = text.length() <= longest ? text : text.substring(0, longest - 1) + "…";
    return new String(cut.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  private boolean isFull() {
    return out.length() > longest;
  }

  private void write(@Nullable Object value, int depth) {
    if (isFull()) {
      return;
    }
    if (depth > DEEPEST) {
      out.append("...");
      return;
    }
    switch (value) {
      case null -> out.append("None");
      case JsonNode node -> writeNode(node, depth);
      // From a child process.
      case RawValue json -> writeNode(JSON.readTree(String.valueOf(json.rawValue())), depth);
      case WrittenValue written -> write(written.value(), depth);
      case CheckedValue checked -> write(checked.value(), depth);
      case SubtypeNames named -> write(named.value(), depth);
      case StyledValue styled -> write(styled.value(), depth);
      case Boolean is -> out.append(is ? "True" : "False");
      case CharSequence text -> quote(text);
      case Map<?, ?> map -> writeEntries(map.entrySet().iterator(), depth);
      case Collection<?> values -> writeItems(values.iterator(), depth);
      case Number _, byte[] _ -> out.append(value);
      default -> writeObject(value, depth);
    }
  }

  /** The {@code toString} of a record would show its secrets. */
  private void writeObject(Object value, int depth) {
    StringWriter json = new StringWriter();
    try {
      Json.forTrees().writeValue(json, value);
    } catch (JacksonException e) { // it may need a module of the application
      if (json.toString().contains(Secrets.MARK) || Secrets.areDeclaredIn(value.getClass())) {
        throw e;
      }
    }
    if (json.toString().contains(Secrets.MARK)) {
      writeNode(JSON.readTree(json.toString()), depth);
    } else {
      out.append(value);
    }
  }

  private void writeNode(JsonNode node, int depth) {
    if (node.isNull() || node.isMissingNode()) {
      out.append("None");
    } else if (HintedJson.isWrapper(node)) {
      writeNode(SubtypeNames.in(node), depth);
    } else if (Secrets.isMark(node)) {
      quote(Secrets.HIDDEN);
    } else if (Envelope.read(node) != null) {
      quote(ENCODED);
    } else if (node.isBoolean()) {
      out.append(node.asBoolean() ? "True" : "False");
    } else if (node.isString()) {
      quote(node.asString());
    } else if (node.isArray()) {
      writeItems(node.iterator(), depth);
    } else if (node.isObject()) {
      writeEntries(node.properties().iterator(), depth);
    } else {
      out.append(node.asString());
    }
  }

  private void writeItems(Iterator<?> items, int depth) {
    out.append('[');
    for (String between = ""; items.hasNext() && !isFull(); between = ", ") {
      out.append(between);
      write(items.next(), depth + 1);
    }
    out.append(']');
  }

  private void writeEntries(Iterator<? extends Map.Entry<?, ?>> entries, int depth) {
    out.append('{');
    for (String between = ""; entries.hasNext() && !isFull(); between = ", ") {
      Map.Entry<?, ?> entry = entries.next();
      out.append(between);
      write(entry.getKey(), depth + 1);
      out.append(": ");
      write(entry.getValue(), depth + 1);
    }
    out.append('}');
  }

  private void quote(CharSequence text) {
    char quote =
        text.toString().indexOf('\'') >= 0 && text.toString().indexOf('"') < 0 ? '"' : '\'';
    out.append(quote);
    for (int i = 0; i < text.length() && !isFull(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        case '\\' -> out.append("\\\\");
        default -> {
          if (c == quote) {
            out.append('\\').append(c);
          } else if (c < ' ' || c == 0x7f) {
            out.append("\\x%02x".formatted((int) c));
          } else {
            out.append(c);
          }
        }
      }
    }
    out.append(quote);
  }
}
