package dev.warren.producer.deadletter;

import dev.warren.wire.SecretCalls;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Secrets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Hides the secrets in the view of a dead letter. The message itself stays whole.
 *
 * @param task the name in its headers, if it has one
 */
record LetterSecrets(SecretCalls calls, @Nullable String task) {

  /** Whether a body that is no text may have secrets. */
  boolean mayBeInBytes() {
    return task != null && calls.mayHaveSecrets(task);
  }

  /** Hides a body as a whole if it may have secrets, and cannot be read. */
  String body(String text) {
    return hidden(text.contains(HintedJson.BESIDE) ? withoutHints(text) : text);
  }

  /** They are only for Java, and may name the keys within a secret. */
  private static String withoutHints(String text) {
    try {
      JsonNode body = Json.forTrees().readTree(text);
      return body.path(2) instanceof ObjectNode embed && embed.remove(HintedJson.BESIDE) != null
          ? Json.forTrees().writeValueAsString(body)
          : text;
    } catch (JacksonException | NumberFormatException e) {
      return text;
    }
  }

  private String hidden(String text) {
    if (!mayBeInBytes()
        && calls.byTask().keySet().stream().noneMatch(name -> text.contains('"' + name + '"'))) {
      return Secrets.hide(text);
    }
    try {
      JsonNode body = Json.forTrees().readTree(text);
      if (body instanceof ArrayNode parts && parts.size() == 3 && task != null) {
        JsonNode call = calls.mark(SecretCalls.call(task, parts.get(0), parts.get(1)));
        parts.set(0, call.path(SecretPlaces.ARGS)).set(1, call.path(SecretPlaces.KWARGS));
      } else if (!body.has("task")) { // protocol 1 has the name there
        return Secrets.HIDDEN;
      }
      return Json.forTrees().writeValueAsString(Secrets.hide(calls.mark(body)));
    } catch (JacksonException | NumberFormatException e) {
      return Secrets.HIDDEN;
    }
  }

  /** Clients repeat the arguments in two headers. */
  Map<String, @Nullable Object> headers(Map<String, @Nullable Object> all) {
    Map<String, @Nullable Object> shown = new LinkedHashMap<>(all);
    if (mayBeInBytes()) {
      List.of("argsrepr", "kwargsrepr").forEach(name -> shown.replace(name, Secrets.HIDDEN));
    }
    return shown;
  }
}
