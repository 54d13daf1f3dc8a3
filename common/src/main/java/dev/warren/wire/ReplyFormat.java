package dev.warren.wire;

import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.Decoded.Reason;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Timestamps;
import dev.warren.wire.codec.WireMessage;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;

/** Writes and reads replies as the body of Celery's rpc results. */
record ReplyFormat(Json json) {

  /** Celery's own exception names. Every other type is announced as a Java exception. */
  private static final Set<String> CELERY_EXCEPTIONS =
      Set.of(
          "ChordError",
          TaskError.NOT_REGISTERED,
          TaskError.REVOKED,
          TaskError.WORKER_LOST,
          TaskError.TIME_LIMIT_EXCEEDED,
          TaskError.SOFT_TIME_LIMIT_EXCEEDED);

  /** The values of a failed chunk, because the failure takes the place of the result. */
  private static final String PARTIAL = "warren_partial";

  /** Only Warren's workers write this member, so it tells their results from Celery's. */
  static final String STARTED_AT = "date_started";

  /** When a task that waits for a retry is due. */
  static final String DUE = "warren_due";

  /** The latest lines that the attempt has logged, as {@link LogLine}s. */
  static final String LOG = "warren_log";

  /** See {@link ReplyExtras#isDecided}. */
  static final String DECIDED = "warren_decided";

  static final String TICKET = "warren_ticket";
  static final String LINEAGE = "warren_lineage";

  /** The Java name of a failure that has another name in Python. */
  private static final String JAVA_TYPE = "warren_type";

  WireMessage write(ReplyMessage reply, String correlationId) {
    byte[] body = json.write("the result of task " + reply.taskId(), out -> writeBody(reply, out));
    return new WireMessage(Json.CONTENT_TYPE, "utf-8", correlationId, null, Map.of(), body);
  }

  private static void writeBody(ReplyMessage reply, JsonGenerator json) {
    TaskError error = reply.error();
    json.writeStartObject();
    json.writeStringProperty("task_id", reply.taskId());
    json.writeStringProperty("status", reply.status().name());
    json.writeName("result");
    if (error == null) {
      json.writePOJO(reply.result());
    } else {
      writeError(error, json);
    }
    json.writeStringProperty("traceback", error == null ? null : error.trace());
    json.writeArrayPropertyStart("children");
    json.writeEndArray();
    if (error != null && reply.result() != null) {
      json.writeName(PARTIAL);
      json.writePOJO(reply.result());
    }
    // The names below are Celery's own if it has one (result_extended). Its clients skip the
    // others.
    json.writeStringProperty("worker", reply.worker());
    json.writeNumberProperty("retries", Math.max(0, reply.attempt() - 1));
    json.writeStringProperty(STARTED_AT, text(reply.startedAt()));
    json.writeStringProperty("date_done", text(reply.doneAt()));
    if (reply.dueAt() != null) {
      json.writeStringProperty(DUE, text(reply.dueAt()));
    }
    if (reply.extras().isDecided()) {
      json.writeBooleanProperty(DECIDED, true);
    }
    if (reply.extras().life() != null) {
      json.writeNumberProperty(CustomHeaders.LIFE, reply.extras().life());
    }
    if (reply.extras().ticket() != null) {
      json.writeNumberProperty(TICKET, reply.extras().ticket());
    }
    if (reply.extras().lineage() != null) {
      json.writeStringProperty(LINEAGE, reply.extras().lineage());
    }
    if (!reply.extras().log().isEmpty()) {
      json.writeName(LOG);
      json.writePOJO(reply.extras().log());
    }
    json.writeEndObject();
  }

  private static void writeError(TaskError error, JsonGenerator json) {
    json.writeStartObject();
    PythonError python = error.python() == null ? sameName(error) : error.python();
    json.writeStringProperty("exc_type", python.type());
    json.writeArrayPropertyStart("exc_message");
    python.arguments().forEach(json::writePOJO);
    json.writeEndArray();
    json.writeStringProperty("exc_module", python.module());
    if (error.python() != null) {
      json.writeStringProperty(JAVA_TYPE, error.type());
      json.writeStringProperty("warren_message", error.message());
    }
    json.writeEndObject();
  }

  /**
   * Keeps the Java name. Python cannot import "java.lang", so the client creates a class of that
   * name.
   */
  private static PythonError sameName(TaskError error) {
    return new PythonError(
        CELERY_EXCEPTIONS.contains(error.type()) ? "celery.exceptions" : "java.lang",
        error.type(),
        List.of(error.message()));
  }

  Decoded<ReplyMessage> read(WireMessage message) {
    ReplyMessage success = SuccessBody.of(json, message);
    return success == null ? readAny(message) : Decoded.of(success);
  }

  private Decoded<ReplyMessage> readAny(WireMessage message) {
    Decoded<JsonNode> read = json.readTyped(message);
    JsonNode body = read.value();
    if (body == null) {
      return read.cast();
    }
    String id = body.path("task_id").asString("");
    TaskStatus status = status(body.path("status").asString(""));
    if (id.isEmpty() || status == null) {
      return Decoded.failed(Reason.BAD_SHAPE, "there is no 'task_id', or no known 'status'");
    }
    boolean failed =
        switch (status) {
          case FAILURE, RETRY, REVOKED -> true;
          case SUCCESS, STARTED, PROGRESS -> false;
        };
    JsonNode result = body.path("result");
    JsonNode value =
        switch (status) {
          case SUCCESS -> body.has(STARTED_AT) ? result : HintedJson.foreign(result);
          case PROGRESS -> result;
          case FAILURE, REVOKED -> body.get(PARTIAL);
          case STARTED, RETRY -> null;
        };
    return Decoded.of(
        new ReplyMessage(
            id,
            status,
            value,
            failed ? error(result, body.path("traceback")) : null,
            body.path("worker").asString(status == TaskStatus.STARTED ? celerysName(result) : null),
            body.path("retries").isInt() ? body.path("retries").asInt() + 1 : 0,
            timestamp(body.path(STARTED_AT)),
            timestamp(body.path("date_done")),
            new ReplyExtras(
                timestamp(body.path(DUE)),
                LogLine.list(body.path(LOG)),
                body.path(DECIDED).asBoolean(false),
                number(body.path(TICKET)),
                number(body.path(CustomHeaders.LIFE)),
                body.path(LINEAGE).stringValue(null))));
  }

  /** A worker of Celery names itself only in the result of a STARTED. */
  private static @Nullable String celerysName(JsonNode result) {
    return result.path("hostname").stringValue(null);
  }

  private static @Nullable Long number(JsonNode given) {
    return given.isIntegralNumber() ? Long.valueOf(given.asLong(0)) : null;
  }

  private static @Nullable TaskStatus status(String name) {
    for (TaskStatus status : TaskStatus.values()) {
      if (status.name().equals(name)) {
        return status;
      }
    }
    return null;
  }

  private static TaskError error(JsonNode result, JsonNode traceback) {
    JsonNode message = result.path("exc_message");
    List<@Nullable Object> arguments = new ArrayList<>();
    message.forEach(arguments::add);
    String module = result.path("exc_module").asString("");
    PythonError python = new PythonError(module, result.path("exc_type").asString(""), arguments);
    if (result.path(JAVA_TYPE).isString()) {
      return new TaskError(
          result.path(JAVA_TYPE).asString(),
          result.path("warren_message").asString(""),
          traceback.asString(null),
          python);
    }
    TaskError error =
        new TaskError(
            result.path("exc_type").asString("Exception"),
            message.isArray() && message.size() == 1 ? plain(message.get(0)) : plain(message),
            traceback.asString(null));
    return module.isEmpty() || !message.isArray() || module.equals(sameName(error).module())
        ? error
        : new TaskError(error.type(), error.message(), error.trace(), python);
  }

  private static String plain(JsonNode node) {
    return node.isMissingNode() ? "" : node.isString() ? node.asString() : node.toString();
  }

  private static @Nullable Instant timestamp(JsonNode node) {
    try {
      return node.isString() ? Timestamps.parse(node.asString()) : null;
    } catch (DateTimeParseException e) {
      return null; // Celery writes local times without an offset; the reply remains valid
    }
  }

  private static @Nullable String text(@Nullable Instant timestamp) {
    return timestamp == null ? null : timestamp.toString();
  }
}
