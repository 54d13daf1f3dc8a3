package dev.warren.worker.execute;

import dev.warren.PayloadCodec.Owner;
import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.CallEncoder;
import dev.warren.wire.ItemPlace;
import dev.warren.wire.Payloads;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.celery.Step;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.SubtypeNames;
import dev.warren.worker.outcome.SecretTexts;
import dev.warren.worker.outcome.TaskArgumentException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A user's method, with its interceptors, inside the payload codecs. It is the only part of a
 * worker that sees values in clear text, and it sees each item of a chunk by itself.
 *
 * @param places the method's secrets, which a caller may not have marked
 * @param results gives a result the form in which it is written
 */
record EncodedTask(TaskHandler inner, SecretPlaces places, Payloads payloads, ResultForm results)
    implements TaskHandler {

  @Override
  public @Nullable Object call(
      List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) throws Throwable {
    TaskMethod method = bareMethod();
    if (method != null && args.size() == 1 && kwargs.isEmpty()) {
      Object number = method.callWithNumber(args.getFirst());
      if (number != null) {
        return number;
      }
    }
    return callInFull(args, kwargs, context);
  }

  /** Returns the method if no interceptor, secret or codec has a part in its calls; else null. */
  @Nullable TaskMethod bareMethod() {
    return inner instanceof TaskMethod method && places.isEmpty() && !payloads.hasCodecs()
        ? method
        : null;
  }

  private @Nullable Object callInFull(
      List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) throws Throwable {
    try {
      Object value =
          places.isEmpty() && kwargs.isEmpty() && areScalars(args)
              ? inner.call(args, kwargs, context)
              : callDecoded(args, kwargs, context);
      value = results.of(value, context);
      return payloads.hasCodecs() || value instanceof JsonNode ? encoded(value, context) : value;
    } catch (ReplacedException e) {
      throw e.isRolledBack() || !payloads.hasCodecs()
          ? e
          : new ReplacedException(CallEncoder.encode(e.steps(), payloads, context.message().id()));
    }
  }

  static boolean areScalars(List<JsonNode> args) {
    for (JsonNode argument : args) {
      if (!HintedJson.isScalar(argument)) {
        return false;
      }
    }
    return true;
  }

  private @Nullable Object callDecoded(
      List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) throws Throwable {
    List<JsonNode> secrets = new ArrayList<>();
    List<JsonNode> plainArgs = new ArrayList<>(args.size());
    Map<String, JsonNode> plainKwargs = new LinkedHashMap<>();
    try {
      args.forEach(value -> plainArgs.add(payloads.decode(value, secrets::add)));
      kwargs.forEach((name, value) -> plainKwargs.put(name, payloads.decode(value, secrets::add)));
    } catch (EncodingException e) {
      throw new UndecodableException(e);
    }
    places.collect(plainArgs, plainKwargs, secrets::add);
    if (!secrets.isEmpty()) {
      if (secrets.stream().anyMatch(secret -> Secrets.HIDDEN.equals(secret.stringValue(null)))) {
        throw new TaskArgumentException(
            "got [secret], which a view shows in place of a secret; give the value itself");
      }
      SecretTexts.ofThisThread().set(secrets);
    }
    try {
      return inner.call(plainArgs, plainKwargs, context);
    } catch (TaskArgumentException e) {
      throw secrets.isEmpty() && plainArgs.equals(args) && plainKwargs.equals(kwargs)
          ? e
          : withoutValue(e);
    }
  }

  /** The reason, which follows the type, may have the message of a user's constructor. */
  private static TaskArgumentException withoutValue(TaskArgumentException misfit) {
    return new TaskArgumentException(
        String.valueOf(misfit.getMessage()).replaceFirst("(?s)(' cannot be an? \\S+): .*", "$1"));
  }

  private @Nullable Object encoded(@Nullable Object value, RunningTask running) {

    if (ThreadExecutor.hasCeleryCaller(running.message())) { // it has no codecs
      return value instanceof JsonNode tree ? SubtypeNames.in(Secrets.reveal(tree)) : value;
    }
    return payloads.hasCodecs() && running.hasCaller()
        ? payloads.encode(value, owner(running.message()))
        : value;
  }

  /** The owner of the values that a task makes. They may wait for the later steps of its chain. */
  static Owner owner(TaskMessage task) {
    String queue = task.replyTo();
    ItemPlace place = ItemPlace.of(task.headers());
    Instant due = null;
    for (Signature signature : task.canvas().chain().reversed()) {
      Step step = Step.of(signature);
      if (step.eta() != null && (due == null || step.eta().isAfter(due))) {
        due = step.eta();
      } else if (step.countdown() != null) {
        due = Objects.requireNonNullElseGet(due, Instant::now).plus(step.countdown());
      }
    }
    return new Owner(
        place == null ? task.id() : place.part(),
        queue != null && queue.startsWith(WireFormat.STORE_REPLIES),
        due);
  }
}
