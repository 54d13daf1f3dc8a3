package dev.warren.producer.limit;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.flow.KeyLimits;
import dev.warren.engine.flow.Limit;
import dev.warren.engine.flow.LimitBody;
import dev.warren.engine.flow.Limits;
import dev.warren.engine.request.RequestBinder;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.web.Cursor;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.wire.OptionRules;
import dev.warren.wire.Turn;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/**
 * Shows and changes the numbers that single keys have under a limit. A key is a parameter, because
 * it may be any text.
 */
@RestController
@RequestMapping(path = "/api/v1/limits/{name}/keys", produces = MediaType.APPLICATION_JSON_VALUE)
final class KeyLimitController {
  private final Limits limits;
  private final KeyLimits keys;
  private final ObjectBody body;
  private final RequestBinder binder;
  private final ReadLimiter readLimiter;

  /** A key with its own numbers. */
  record KeyLimitView(String key, @JsonUnwrapped LimitView.RuleView own) {}

  /**
   * A page, sorted by key.
   *
   * @param next the cursor of the next page; null if this is the last one
   */
  record KeyLimitsView(List<KeyLimitView> keys, @Nullable String next) {}

  KeyLimitController(
      Limits limits,
      KeyLimits keys,
      ObjectBody body,
      RequestBinder binder,
      ReadLimiter readLimiter) {
    this.limits = limits;
    this.keys = keys;
    this.body = body;
    this.binder = binder;
    this.readLimiter = readLimiter;
  }

  @GetMapping
  @Operation(summary = "List the keys that have their own numbers under a limit")
  KeyLimitsView listKeyLimits(
      @PathVariable String name,
      @Parameter(description = "'next' of the page before") @RequestParam(required = false)
          @Nullable String cursor) {
    String behind =
        Objects.toString(Cursor.read(cursor, words -> key(String.join(" ", words))), "");
    Cursor.Page<KeyLimits.OfKey> page =
        Cursor.pageByText(
            readLimiter.call(() -> keys.list(known(name), behind, Parameters.PAGE + 1)),
            Parameters.PAGE,
            last -> Cursor.of(last.key()));
    return new KeyLimitsView(
        page.entries().stream()
            .map(one -> new KeyLimitView(one.key(), LimitView.RuleView.of(one.rule())))
            .toList(),
        page.next());
  }

  @PutMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
  @Audited("limit.put")
  @Operation(summary = "Give one key its own numbers under a limit")
  @RequestBody(
      required = true,
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = LimitBody.PerKeyBody.class)))
  KeyLimitView putKeyLimit(
      @PathVariable String name,
      @Parameter(description = "the key", required = true) @RequestParam(required = false)
          @Nullable String key,
      HttpServletRequest request) {
    String own = key(key);
    if (ObjectBody.isEmpty(request)) {
      throw new ProblemException(
          Problem.MALFORMED_JSON, "the body is empty; send the key's numbers");
    }
    JsonNode given = body.read(request, LimitBody.PerKeyBody.class);
    Limit.Rule rule = LimitBody.readOfKey(own, given, binder);
    if (!keys.put(known(name), own, rule)) {
      throw LimitController.unknown();
    }
    AuditNote.add(request, "key " + own + " " + given);
    return new KeyLimitView(own, LimitView.RuleView.of(rule));
  }

  /** A key without numbers of its own is no error. */
  @DeleteMapping
  @Audited("limit.delete")
  @Operation(summary = "Take a key's own numbers away")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void deleteKeyLimit(
      @PathVariable String name,
      @Parameter(description = "the key", required = true) @RequestParam(required = false)
          @Nullable String key,
      HttpServletRequest request) {
    keys.delete(known(name), key(key));
    AuditNote.add(request, "key " + key);
  }

  private String known(String name) {
    if (!Turn.NAME.matcher(name).matches() || !limits.hasLimit(name)) {
      throw LimitController.unknown();
    }
    return name;
  }

  private static String key(@Nullable String key) {
    if (key == null || !OptionRules.TEXT.matcher(key).matches()) {
      throw Parameters.invalid("key", OptionRules.TEXT_RULE);
    }
    return key;
  }
}
