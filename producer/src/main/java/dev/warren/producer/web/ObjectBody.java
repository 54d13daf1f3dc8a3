package dev.warren.producer.web;

import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.wire.StrictJson;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Reads the JSON object in the body of a request that is no task. Thread-safe. */
@Component
public record ObjectBody(RequestBody body, InflightBytes inflight, RequestBinder binder) {

  /** Whether a request has no body. */
  public static boolean isEmpty(HttpServletRequest request) {
    return request.getContentLengthLong() <= 0
        && request.getHeader(HttpHeaders.TRANSFER_ENCODING) == null;
  }

  /**
   * Binds the object that {@link #read} returns.
   *
   * @throws ProblemException also {@code invalid-parameter} that names the first wrong member
   */
  public <R extends Record> R bind(HttpServletRequest request, Class<R> type) {
    FieldErrors errors = new FieldErrors();
    R bound = bind(request, type, errors);
    errors.raiseAsParameter();
    return bound;
  }

  /** Binds the object that {@link #read} returns, and collects the errors of its members. */
  public <R extends Record> R bind(HttpServletRequest request, Class<R> type, FieldErrors errors) {
    return binder.bind(read(request, type), type, errors);
  }

  /**
   * The object; an empty one if there is no body. Blocks while the body arrives.
   *
   * @param type the request record that names the members
   * @throws ProblemException {@code malformed-json}, or {@code invalid-parameter} if it is no
   *     object or has another member
   */
  public JsonNode read(HttpServletRequest request, Class<? extends Record> type) {
    if (isEmpty(request)) {
      return JsonNodeFactory.instance.objectNode();
    }
    JsonNode object = readAny(request);
    if (!object.isObject()) {
      throw Parameters.invalid("the body must be a JSON object");
    }
    Set<String> known = RequestBinder.names(type);
    for (String name : object.propertyNames()) {
      if (!known.contains(name)) {
        throw Parameters.invalid(
            "the body has a member that is not known; known are "
                + String.join(", ", new TreeSet<>(known)));
      }
    }
    return object;
  }

  /** Reads a body that may be any JSON value. */
  public JsonNode readAny(HttpServletRequest request) {
    try (InflightBytes.Share memory = inflight.open()) {
      return StrictJson.read(body.read(request, memory));
    }
  }
}
