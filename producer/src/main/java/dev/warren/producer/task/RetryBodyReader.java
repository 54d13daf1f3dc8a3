package dev.warren.producer.task;

import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.OptionsBody;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.search.KnownSecrets;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskOrigin;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.wire.ArrivalCipher;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.Turn;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Secrets;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.AdditionalPropertiesValue;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads how a finished task is to run again. Thread-safe. */
@Component
final class RetryBodyReader {

  private final TaskReader reader;
  private final QueryStore store;
  private final DurableTasks durable;
  private final ReadLimiter readLimiter;
  private final JsonMapper json;
  private final KnownSecrets secrets;

  RetryBodyReader(
      TaskReader reader,
      QueryStore store,
      DurableTasks durable,
      ReadLimiter readLimiter,
      JsonMapper json,
      KnownSecrets secrets) {
    this.reader = reader;
    this.store = store;
    this.durable = durable;
    this.readLimiter = readLimiter;
    this.json = json;
    this.secrets = secrets;
  }

  /** The members that replace those of the earlier call. The result is bound as a task. */
  @Schema(name = "ChangedTask", additionalProperties = AdditionalPropertiesValue.FALSE)
  record ChangedTaskBody(
      @Schema(description = "positional arguments") @Nullable List<JsonNode> args,
      @Schema(description = "keyword arguments") @Nullable Map<String, JsonNode> kwargs,
      @Nullable JsonNode queue,
      @Nullable OptionsBody options,
      @Schema(description = "the step of a durable task that runs again first; stands alone")
          @Nullable String from) {}

  /** Stores a durable task again, with its steps before the one that the change names. */
  Submitted fromStep(StoredTask earlier, JsonNode change, @Nullable Idempotency idempotency) {
    FieldErrors errors = new FieldErrors();
    if (change.size() > 1 || !change.path("from").isString()) {
      errors.add("/from", "must be the name of a step, without other members");
      errors.raise();
    }
    Content content =
        readLimiter
            .call(() -> store.content(earlier.id()))
            .orElseThrow(() -> RetryController.argumentsRemoved(earlier.id()));
    try {
      return readLimiter.call(
          () -> durable.retry(earlier, content, change.path("from").asString(), idempotency));
    } catch (IllegalArgumentException e) {
      errors.add("/from", String.valueOf(e.getMessage()));
      throw errors.problem();
    }
  }

  /**
   * The new task. Blocks for the database if the change does not have all arguments.
   *
   * @param change a {@link ChangedTaskBody}
   * @throws dev.warren.producer.web.ProblemException {@code invalid-task}, or {@code
   *     arguments-removed} if the store no longer has the other arguments
   */
  NewTask read(StoredTask earlier, JsonNode change) {
    FieldErrors errors = new FieldErrors();
    if (!change.isObject()) {
      errors.add("", "must be an object");
    }
    errors.requireKnown(change, "", RequestBinder.names(ChangedTaskBody.class));
    errors.raise();
    ObjectNode call = json.createObjectNode().put("task", earlier.task());
    call.put("queue", earlier.queue());
    if (!change.has("args") || !change.has("kwargs") || EditedCall.hasHidden(change)) {
      Content content =
          readLimiter
              .call(() -> store.content(earlier.id()))
              .map(stored -> secrets.mark(earlier, stored))
              .orElseThrow(() -> RetryController.argumentsRemoved(earlier.id()));
      call.set("args", json.readTree(content.args()));
      call.set("kwargs", json.readTree(content.kwargs()));
    }
    ObjectNode edited = json.createObjectNode().setAll(call);
    change.forEachEntry(edited::set);
    String key = key(earlier, edited);
    JsonNode named = change.hasNonNull("options") ? change.get("options") : json.createObjectNode();
    if (named instanceof ObjectNode given) {
      edited.set("options", inSameOrder(given, key, earlier.options().flow()));
    }
    NewTask task = reader.read(EditedCall.withSecrets(edited, call));
    TaskOptions options =
        change.has("options")
            ? withUnseen(task.options(), earlier, change.path("options"))
            : Resubmission.options(earlier)
                .withFlow(earlier.options().flow().undebounced().with(new Turn(key, List.of())));
    String unknown =
        earlier.wasRefused() ? reader.unknown(task.queue(), options.flow().limits()) : null;
    if (unknown != null) {
      errors.add("/options", "must be given anew, because " + unknown);
      errors.raise();
    }
    return reader.withOptions(
        earlier.steps().isDurable() ? asBefore(task, earlier) : task, options);
  }

  /**
   * A retry keeps its steps only if its arguments are stored as before: marks and envelopes too.
   */
  private NewTask asBefore(NewTask task, StoredTask earlier) {
    Content content = readLimiter.call(() -> store.content(earlier.id())).orElse(null);
    if (content == null) {
      return task;
    }
    JsonNode before =
        SecretCalls.call(
            task.task(),
            Json.forTrees().readTree(content.args()),
            Json.forTrees().readTree(content.kwargs()));
    JsonNode now =
        Json.forTrees()
            .readTree(
                SecretCalls.call(
                        task.task(),
                        json.createArrayNode().addAll(task.args()),
                        json.createObjectNode().setAll(task.kwargs()))
                    .toString());
    ArrivalCipher cipher = reader.cipher(earlier.id().toString());
    return Secrets.reveal(cipher.open(before)).equals(Secrets.reveal(cipher.open(now)))
        ? task.calling(before)
        : task;
  }

  /** Without its key and order, a retry would overtake others, and leave a strict key stopped. */
  private static ObjectNode inSameOrder(ObjectNode named, String key, Flow earlier) {
    ObjectNode options = named.objectNode();
    if (!key.isEmpty() && !named.path("key").isNull()) {
      options.put("key", key).put("weight", earlier.weight());
      if (earlier.order() == Flow.Order.STRICT) {
        options.put("inOrder", "strict");
      } else {
        options.put("inOrder", earlier.order() == Flow.Order.LOOSE);
      }
    }
    return options.setAll(named).removeNulls();
  }

  /** No view shows the headers and the follow-up, so they stay unless the change names them. */
  private static TaskOptions withUnseen(TaskOptions edited, StoredTask earlier, JsonNode named) {
    return edited.with(
        draft -> {
          draft.headers = named.has("headers") ? draft.headers : earlier.options().headers();
          draft.onFailure =
              named.has("onFailure") ? draft.onFailure : earlier.options().onFailure();
          draft.origin = new TaskOrigin(null, null, earlier.id());
        });
  }

  /** A key that the task takes from an argument follows that argument, unless it is hidden. */
  private String key(StoredTask earlier, ObjectNode edited) {
    String key = earlier.options().flow().key();
    Content content =
        key.isEmpty() ? null : readLimiter.call(() -> store.content(earlier.id())).orElse(null);
    if (content == null || EditedCall.hasHidden(edited)) {
      return key;
    }
    JsonNode before =
        SecretCalls.call(
            earlier.task(), json.readTree(content.args()), json.readTree(content.kwargs()));
    String now =
        key.equals(declaredKey(before)) ? declaredKey(edited.deepCopy().without("options")) : "";
    return now.isEmpty() ? key : now;
  }

  private String declaredKey(JsonNode call) {
    return reader.read(call, new FieldErrors()).options().flow().key();
  }
}
