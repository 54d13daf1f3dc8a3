package dev.warren.it.rest;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import tools.jackson.databind.JsonNode;

/** JSON texts made from schemas: most fit, some do not. */
final class RandomJson {

  /** Each is the whole of a value. */
  private static final List<String> ODD =
      List.of(
          "null",
          "true",
          "-1",
          "0",
          "1.5",
          "1e400",
          "1e999999999",
          "99999999999999999999",
          "\"\"",
          "\"x\"",
          "\"\\u0000\"",
          "\"\\ud800\"",
          "\"ä😀\"",
          "\"2026-01-31T12:00:00Z\"",
          "\"9999999999-01-01T00:00:00Z\"",
          "[]",
          "{}",
          "[[[1]]]",
          "{\"\":{\"a\":[null]}}",
          "[".repeat(80) + "]".repeat(80));

  private static final List<String> TASKS =
      List.of("text.word_count", "demo.sleep", "demo.fail", "no.such_task");

  private final ApiDocument document;
  private final Random random;

  RandomJson(ApiDocument document, Random random) {
    this.document = document;
    this.random = random;
  }

  /** A value for a schema, or an odd one. */
  String of(JsonNode reference) {
    JsonNode schema = document.resolve(reference);
    if (random.nextInt(40) == 0) {
      return pick(ODD);
    }
    if (schema.has("oneOf")) {
      return of(schema.path("oneOf").path(random.nextInt(schema.path("oneOf").size())));
    }
    if (schema.has("enum")) {
      return schema.path("enum").path(random.nextInt(schema.path("enum").size())).toString();
    }
    return switch (schema.path("type").asString("")) {
      case "object" -> object(schema);
      case "array" -> array(schema);
      case "integer" -> Integer.toString(integer(schema));
      case "number" -> pick(List.of("0", "0.5", "1", "3600", "1e2"));
      case "boolean" -> Boolean.toString(random.nextBoolean());
      case "string" -> string(schema);
      default -> pick(ODD);
    };
  }

  private String object(JsonNode schema) {
    List<String> members = new ArrayList<>();
    schema
        .path("properties")
        .forEachEntry((name, property) -> {
          boolean isRequired = schema.path("required").toString().contains('"' + name + '"');
          if (isRequired ? random.nextInt(40) > 0 : random.nextInt(3) == 0) {
            members.add("\"%s\":%s".formatted(name, of(property)));
          }
        });
    if (random.nextInt(60) == 0) {
      members.add("\"odd\":" + pick(ODD));
    }
    return "{" + String.join(",", members) + "}";
  }

  private String array(JsonNode schema) {
    List<String> items = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      items.add(of(schema.path("items")));
    }
    return "[" + String.join(",", items) + "]";
  }

  private int integer(JsonNode schema) {
    int least = schema.path("minimum").asInt(-1);
    int most = schema.path("maximum").asInt(1000);
    return random.nextInt(20) == 0 ? most + 1 : least + random.nextInt(Math.min(most - least, 5));
  }

  private String string(JsonNode schema) {
    if (schema.path("format").asString("").equals("date-time")) {
      return "\"" + Instant.parse("2027-01-01T00:00:00Z").plusSeconds(random.nextInt(9999)) + "\"";
    }
    return schema.has("pattern") ? "\"" + pick(TASKS) + "\"" : pick(ODD);
  }

  /** A text with one fault: cut, or with a character lost, doubled or changed. */
  String spoilt(String text) {
    if (text.isEmpty()) {
      return "{";
    }
    int at = random.nextInt(text.length());
    return switch (random.nextInt(4)) {
      case 0 -> text.substring(0, at);
      case 1 -> text.substring(0, at) + text.substring(at + 1);
      case 2 -> text.substring(0, at) + text.charAt(at) + text.substring(at);
      default -> text.substring(0, at) + (char) random.nextInt(256) + text.substring(at + 1);
    };
  }

  private String pick(List<String> from) {
    return RandomRequest.pick(from, random);
  }
}
