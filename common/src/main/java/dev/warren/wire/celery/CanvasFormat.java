package dev.warren.wire.celery;

import dev.warren.wire.codec.Decoded.Reason;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.MalformedException;
import dev.warren.wire.codec.Timestamps;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes and reads the third part of a message's body: the tasks that follow. The reader checks all
 * of it before the task runs, because a refusal after the run would be too late.
 */
public final class CanvasFormat {

  private static final int MOST_SIGNATURES = 10_000;
  private static final int DEEPEST = 16;

  private static final String CALLBACKS = "callbacks";
  private static final String ERRBACKS = "errbacks";
  private static final String CHAIN = "chain";
  private static final String CHORD = "chord";

  private CanvasFormat() {}

  /** Writes a canvas into the open object of an embed. */
  public static void writeMembers(Canvas canvas, JsonGenerator json) {
    write(CALLBACKS, canvas.callbacks(), json);
    write(ERRBACKS, canvas.errbacks(), json);
    write(CHAIN, canvas.chain(), json);
    if (canvas.chord() == null) {
      json.writeNullProperty(CHORD);
    } else {
      json.writePOJOProperty(CHORD, canvas.chord());
    }
  }

  private static void write(String name, List<Signature> signatures, JsonGenerator json) {
    if (signatures.isEmpty()) {
      json.writeNullProperty(name);
    } else {
      json.writeArrayPropertyStart(name);
      signatures.forEach(json::writePOJO);
      json.writeEndArray();
    }
  }

  /**
   * @param zone the time zone of timestamps without an offset
   */
  public static Canvas read(Map<String, @Nullable Object> headers, JsonNode embed, ZoneId zone) {
    if (!(embed.isObject() || embed.isNull() || embed.isMissingNode())) {
      throw bad("the third part of the body is not an object");
    }
    String rootId = text(headers.get("root_id"));
    String parentId = text(headers.get("parent_id"));
    String group = text(headers.get("group"));
    if (embed.isEmpty() && rootId == null && parentId == null && group == null) {
      return Canvas.NONE;
    }
    Reading reading = new Reading(zone);
    return new Canvas(
        rootId,
        parentId,
        group,
        headers.get("group_index") instanceof Number index ? index.intValue() : null,
        reading.list(CALLBACKS, embed.path(CALLBACKS), 0),
        reading.list(ERRBACKS, embed.path(ERRBACKS), 0),
        reading.list(CHAIN, embed.path(CHAIN), 0),
        isThere(embed.path(CHORD)) ? reading.signature(embed.path(CHORD), 0) : null);
  }

  /** Returns the signature in a task's argument. */
  public static Signature signature(JsonNode node) {
    return new Reading(ZoneOffset.UTC).signature(node, 0);
  }

  static List<Signature> list(String what, JsonNode node) {
    return new Reading(ZoneOffset.UTC).list(what, node, 0);
  }

  private static boolean isThere(JsonNode node) {
    return !node.isMissingNode() && !node.isNull() && !(node.isContainer() && node.isEmpty());
  }

  private static @Nullable String text(@Nullable Object header) {
    return header instanceof String text && Json.isName(text) ? text : null;
  }

  private static MalformedException bad(String detail) {
    return new MalformedException(Reason.BAD_SHAPE, detail);
  }

  private static MalformedException unsupported(String what) {
    return new MalformedException(
        Reason.UNSUPPORTED_FEATURE, "this worker does not support " + what);
  }

  /** Reads one message, and counts its signatures. */
  private static final class Reading {
    private final ZoneId zone;
    private int signatures;

    Reading(ZoneId zone) {
      this.zone = zone;
    }

    List<Signature> list(String what, JsonNode node, int depth) {
      if (!isThere(node)) {
        return List.of();
      }
      if (node.isObject()) { // a single signature, as some clients write it
        return List.of(signature(node, depth));
      }
      if (!node.isArray()) {
        throw bad("'" + what + "' is not a list of signatures");
      }
      List<Signature> list = new ArrayList<>(node.size());
      node.forEach(element -> list.add(signature(element, depth)));
      return list;
    }

    Signature signature(JsonNode node, int depth) {
      if (depth > DEEPEST || ++signatures > MOST_SIGNATURES) {
        throw unsupported(
            "more than %d signatures, or %d levels of them, in a message"
                .formatted(MOST_SIGNATURES, DEEPEST));
      }
      String task = node.path("task").asString("");
      JsonNode args = node.path("args");
      JsonNode kwargs = node.path("kwargs");
      JsonNode options = node.path("options");
      if (!node.isObject() || !Json.isName(task)) {
        throw bad("a signature has no 'task' with a name of 1 to 255 bytes");
      }
      if (!isNoneOr(args.isArray(), args)
          || !isNoneOr(kwargs.isObject(), kwargs)
          || !isNoneOr(options.isObject(), options)) {
        throw bad(
            "the signature of " + task + " has no list 'args', or objects 'kwargs', 'options'");
      }
      addOffset("eta", options);
      addOffset("expires", options);
      Signature read =
          new Signature(
              task,
              new ArrayList<>(args.values()),
              Json.members(kwargs),
              Json.members(options),
              node.path("subtask_type").asString(null),
              node.path("immutable").asBoolean(false));
      check(read, kwargs, options, depth);
      return read;
    }

    /**
     * Adds the missing offset to a timestamp, so that its meaning does not depend on a worker's
     * time zone.
     */
    private void addOffset(String name, JsonNode options) {
      if (options instanceof ObjectNode all && all.path(name).isString()) {
        try {
          all.put(name, Timestamps.forCelery(Timestamps.parse(all.path(name).asString(), zone)));
        } catch (DateTimeParseException e) {
          throw bad("option '%s' of a signature is not a timestamp".formatted(name));
        }
      }
    }

    private void check(Signature read, JsonNode kwargs, JsonNode options, int depth) {
      Step.of(read);
      list("link", options.path("link"), depth + 1);
      list("link_error", options.path("link_error"), depth + 1);
      list(CHAIN, options.path(CHAIN), depth + 1);
      if (read.isGroup() || read.isChain()) {
        if (!isThere(kwargs.path("tasks"))) {
          throw bad("the signature of " + read.task() + " has no 'tasks'");
        }
        list("tasks", kwargs.path("tasks"), depth + 1);
      }
      if (read.isChord()) {
        if (!isThere(kwargs.path("body"))) {
          throw bad("the signature of a chord has no 'body'");
        }
        signature(kwargs.path("body"), depth + 1);
        list("header", kwargs.path("header"), depth + 1);
      }
    }

    private static boolean isNoneOr(boolean isFit, JsonNode node) {
      return isFit || node.isMissingNode() || node.isNull();
    }
  }
}
