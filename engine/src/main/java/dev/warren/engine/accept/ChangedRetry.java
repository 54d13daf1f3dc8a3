package dev.warren.engine.accept;

import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.search.KnownSecrets;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskOrigin;
import dev.warren.wire.ArrivalCipher;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.Turn;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.ValueIdentity;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Says what a retry with another call inherits from its task. Thread-safe; blocks for the database.
 */
public record ChangedRetry(
    TaskReader reader, QueryStore store, WireFormat wire, KnownSecrets secrets) {

  /**
   * Returns the new task.
   *
   * @param change an object whose {@code task}, {@code args}, {@code kwargs}, {@code queue} and
   *     {@code options} replace the earlier ones
   * @throws dev.warren.wire.RefusalException if the call is wrong, or the store no longer has the
   *     other arguments
   */
  public NewTask read(StoredTask earlier, JsonNode change) {
    ObjectNode call = wire.mapper().createObjectNode().put("task", earlier.task());
    call.put("queue", earlier.queue());
    if (!change.has("args")
        || !change.has("kwargs")
        || EditedCall.hasHidden(change)
        || hasHints(earlier)) {
      Content content =
          store
              .content(earlier.id())
              .map(stored -> secrets.mark(earlier, stored).ofCall(earlier))
              .orElseThrow(() -> Resubmission.argumentsRemoved(earlier.id()));
      call.set("args", wire.mapper().readTree(content.args()));
      call.set("kwargs", wire.mapper().readTree(content.kwargs()));
    }
    ObjectNode edited = wire.mapper().createObjectNode().setAll(call);
    change.forEachEntry(edited::set);
    String key = key(earlier, edited);
    JsonNode named =
        change.hasNonNull("options") ? change.get("options") : wire.mapper().createObjectNode();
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
      throw FieldErrors.invalid("/options", "must be given anew, because " + unknown);
    }
    return reader.withOptions(
        earlier.steps().isDurable() ? asBefore(task, earlier) : task, options);
  }

  /** A view shows no hints, but the arguments that come back unchanged must keep theirs. */
  private boolean hasHints(StoredTask earlier) {
    return store
        .content(earlier.id())
        .filter(its -> (its.args() + its.kwargs()).contains(HintedJson.MARK))
        .isPresent();
  }

  /**
   * A retry keeps its steps only if its arguments are stored as before: marks and envelopes too.
   */
  private NewTask asBefore(NewTask task, StoredTask earlier) {
    Content content = store.content(earlier.id()).orElse(null);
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
                        wire.mapper().createArrayNode().addAll(task.args()),
                        wire.mapper().createObjectNode().setAll(task.kwargs()))
                    .toString());
    ArrivalCipher cipher = reader.cipher(earlier.id().toString());
    return ValueIdentity.of(Secrets.reveal(cipher.open(before)))
            .equals(ValueIdentity.of(Secrets.reveal(cipher.open(now))))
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
    return edited.with(draft -> {
      draft.headers = named.has("headers") ? draft.headers : earlier.options().headers();
      draft.onFailure = named.has("onFailure") ? draft.onFailure : earlier.options().onFailure();
      draft.origin = new TaskOrigin(null, null, earlier.id());
    });
  }

  /** A key that the task takes from an argument follows that argument, unless it is hidden. */
  private String key(StoredTask earlier, ObjectNode edited) {
    String key = earlier.options().flow().key();
    Content content = key.isEmpty() ? null : store.content(earlier.id()).orElse(null);
    if (content == null || EditedCall.hasHidden(edited)) {
      return key;
    }
    JsonNode before =
        SecretCalls.call(
            earlier.task(),
            wire.mapper().readTree(content.ofCall(earlier).args()),
            wire.mapper().readTree(content.kwargs()));
    String now =
        key.equals(declaredKey(before)) ? declaredKey(edited.deepCopy().without("options")) : "";
    return now.isEmpty() ? key : now;
  }

  private String declaredKey(JsonNode call) {
    return reader.read(call, new FieldErrors()).options().flow().key();
  }
}
