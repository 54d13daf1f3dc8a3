package dev.warren.engine.api;

import dev.warren.RepairChoice;
import dev.warren.Signal;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.OptionsBody;
import dev.warren.engine.accept.Submissions;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.durable.Repairs;
import dev.warren.engine.durable.Retries;
import dev.warren.engine.durable.StepMachine;
import dev.warren.engine.durable.StepMachine.Signalled;
import dev.warren.engine.flow.AdmissionRound;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.result.Cancellations;
import dev.warren.engine.result.TaskRevoker;
import dev.warren.engine.result.TaskWatch;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Json;
import dev.warren.wire.step.LaterSteps;
import dev.warren.wire.step.StepRecord;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.AdditionalPropertiesValue;
import jakarta.validation.constraints.NotNull;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;

/** Accepts, cancels, retries, signals and repairs stored tasks. {@link QueriesApi} finds them. */
public record TasksApi(
    Accepting accepting,
    Cancellations cancellations,
    TaskRevoker revoker,
    DurableTasks durable,
    Repairs repairs,
    AdmissionRound admission,
    WireFormat wire,
    Clock clock) {

  /** What makes new tasks. */
  record Accepting(
      TaskReader reader,
      RequestBinder binder,
      Submissions submissions,
      Retries retries,
      StepMachine.CallRules queues,
      TaskWatch watch) {}

  /**
   * A call on its way into the store.
   *
   * @param outcome completes and fails as {@link Submissions#submit}, once the wait is over
   * @param giveUp ends the wait early
   */
  public record Submission(
      String queue,
      CompletableFuture<Submitted> stored,
      CompletableFuture<Submitted> outcome,
      Runnable giveUp) {
    private Submission(String queue, CompletableFuture<Submitted> stored) {
      this(queue, stored, stored, () -> {});
    }
  }

  /**
   * Submits a {@link NewTaskBody}, and waits up to a time for its end. Blocks only before it
   * refuses a call that has a key.
   */
  public Submission submit(JsonNode call, @Nullable Idempotency key, Duration wait) {
    NewTask task = read(call, key);
    Idempotency request = key == null ? null : key.ignoring(task.options(), call);
    AwaitedTask awaited = new AwaitedTask(accepting.watch, wait);
    CompletableFuture<Submitted> stored =
        accepting.submissions.submit(task, request, awaited::watch);
    return new Submission(task.queue(), stored, awaited.finished(stored), awaited::cancel);
  }

  /** A repeated request gets its first answer, also if its expiry has passed since. */
  private NewTask read(JsonNode call, @Nullable Idempotency idempotency) {
    try {
      return accepting.reader.read(call);
    } catch (RefusalException refusal) {
      if (idempotency == null
          || !accepting.submissions.knows(idempotency).exceptionally(down -> false).join()) {
        throw refusal;
      }
      return accepting.reader.readRepeated(call);
    }
  }

  /** The members that replace those of the earlier call. The result is bound as a task. */
  @Schema(name = "ChangedTask", additionalProperties = AdditionalPropertiesValue.FALSE)
  public record ChangedTaskBody(
      @Schema(description = "positional arguments") @Nullable List<JsonNode> args,
      @Schema(description = "keyword arguments") @Nullable Map<String, JsonNode> kwargs,
      @Nullable JsonNode queue,
      @Nullable OptionsBody options,
      @Schema(description = "the step of a durable task that runs again first; stands alone")
          @Nullable String from) {}

  /**
   * How a task is to run again.
   *
   * @param id of the new task, so that a request that arrives twice adds one; null for any
   * @param change a {@link ChangedTaskBody}; JSON's null for the same call
   * @param unlessRetried whether to refuse a task that has run again, alone or with its parent
   */
  public record Retry(
      @Nullable UUID id, JsonNode change, @Nullable Idempotency key, boolean unlessRetried) {}

  /** Runs a finished task again, as a new task. That is stored when this returns. */
  public Submission retry(ApiCaller by, StoredTask earlier, Retry wanted) {
    Retries.Request retry = read(wanted);
    String queue = wanted.change.path("queue").asString(earlier.queue());
    if (earlier.wasRefused()
        && !wanted.change.has("queue")) { // its queue may have got a worker a moment ago
      accepting.queues.prepare(JsonNodeFactory.instance.objectNode().put("queue", queue));
    }
    Submitted stored = accepting.retries.store(earlier, retry);
    if (!stored.repeated()) {
      by.changed("task.retry", earlier.id(), "task " + stored.task().id());
    }
    return new Submission(queue, CompletableFuture.completedFuture(stored));
  }

  private static Retries.Request read(Retry retry) {
    JsonNode change = retry.change;
    FieldErrors errors = new FieldErrors();
    if (change.has("from") && (change.size() > 1 || !change.path("from").isString())) {
      errors.add("/from", "must be the name of a step, without other members");
    } else if (change.isObject() || change.isNull()) {
      errors.requireKnown(change, "", RequestBinder.names(ChangedTaskBody.class));
    } else {
      errors.add("", "must be an object");
    }
    errors.raise();
    String from = change.path("from").stringValue(null);
    return new Retries.Request(
        retry.id,
        change.isNull() || from != null ? null : change,
        from,
        retry.key,
        retry.unlessRetried);
  }

  /**
   * The effect of a cancellation.
   *
   * @param task in its new state
   * @param wasUnfinished false if nothing has changed
   */
  public record Cancellation(StoredTask task, boolean wasUnfinished) {}

  /**
   * Revokes a task, or asks its worker to stop it. Returns empty if no stored task has the id.
   *
   * @param note for the audit; may be empty
   */
  public Optional<Cancellation> cancel(ApiCaller by, UUID id, String note) {
    return unchanged(by, id, () -> cancellations.cancel(id))
        .map(done ->
            audited(by, done.task(), done.ended() || !done.task().state().isFinished(), note));
  }

  /**
   * Asks the workers to skip or stop a direct task, which the store cannot cancel. Never blocks.
   */
  public Cancellation cancelObserved(ApiCaller by, StoredTask task, @Nullable String messageId) {
    by.expected().require("task", task.entityTag());
    if (!task.state().isFinished()) {
      revoker.revoke(List.of(messageId == null ? task.id().toString() : messageId));
    }
    return audited(by, task, !task.state().isFinished(), "");
  }

  private <T> T unchanged(ApiCaller by, UUID id, Supplier<T> change) {
    return repairs.ifUnchanged(id, by.expected(), clock.instant(), change);
  }

  private static Cancellation audited(
      ApiCaller by, StoredTask task, boolean wasUnfinished, String note) {
    if (wasUnfinished) {
      by.changed("task.cancel", task.id(), note);
    }
    return new Cancellation(task, wasUnfinished);
  }

  /**
   * Gives a signal to a task, once for each key. Returns false if the task has had this key.
   *
   * @param json the value, which the engine encrypts if it has a cipher and the sender has not
   */
  public boolean signal(ApiCaller by, UUID task, UUID key, String name, String json) {
    JsonNode sent = json.isEmpty() ? MissingNode.getInstance() : ExactJson.read(json);
    JsonNode sealed = json.isEmpty() ? sent : wire.payloads().cipher(key.toString()).value(sent);
    Signalled outcome;
    try {
      outcome =
          unchanged(
              by,
              task,
              () ->
                  durable.signal(
                      task,
                      key,
                      name,
                      sealed.equals(sent) ? json : ExactJson.write(sealed),
                      sent,
                      by.isJava()));
    } catch (IllegalArgumentException e) {
      throw new RefusalException(Refusal.INVALID_PARAMETER, String.valueOf(e.getMessage()));
    }
    String refusal = StepMachine.refusal(outcome);
    if (refusal != null) {
      throw new RefusalException(
              switch (outcome) {
                case NO_SUCH_TASK -> Refusal.TASK_NOT_FOUND;
                case PART_OF_GROUP -> Refusal.PART_OF_GROUP;
                case TOO_MANY -> Refusal.TOO_MANY_SIGNALS;
                default -> Refusal.ALREADY_TERMINAL;
              },
              refusal)
          .with("id", task);
    }
    if (outcome == Signalled.ACCEPTED) {
      by.changed("task.signal", task, name);
    }
    return outcome == Signalled.ACCEPTED;
  }

  /**
   * A signal for the task that holds a unique key, and the call that starts that task if none does.
   */
  @Schema(name = "SignalOrStart", additionalProperties = AdditionalPropertiesValue.FALSE)
  public record SignalOrStartBody(
      @NotNull @Schema(description = "the signal's name") String name,
      @NotNull
          @ErrorDetail("must be any JSON but null")
          @Schema(description = "the signal's value: any JSON but null")
          JsonNode value,
      @NotNull @Schema(description = "a task whose options have a unique key") JsonNode receiver) {}

  /**
   * Submits the task that {@link Signal#toOrStart} describes. Its result is the id of the receiver.
   * Blocks as {@link #submit}.
   */
  public Submission signalOrStart(JsonNode body, @Nullable Idempotency key) {
    FieldErrors errors = new FieldErrors();
    SignalOrStartBody wanted = accepting.binder.bind(body, SignalOrStartBody.class, errors);
    errors.raise();
    FieldErrors its = new FieldErrors();
    NewTask receiver = accepting.reader.read(wanted.receiver, its);
    Flow.Uniqueness uniqueness = receiver.options().flow().unique();
    String unique = uniqueness == null ? "" : Objects.requireNonNullElse(uniqueness.key(), "");
    if (unique.isEmpty()) {
      its.add("/options/unique", "needs a key, because the signal finds its receiver by it");
    }
    errors.addAll("/receiver", its);
    errors.raise();
    TaskCall<?> carrier;
    try {
      StepMachine.requireSignal(wanted.name, ExactJson.write(wanted.value));
      carrier =
          Signal.of(wanted.name, Object.class)
              .to(TaskRef.of(receiver.task(), Object.class), unique, wanted.value);
    } catch (IllegalArgumentException e) {
      throw new RefusalException(Refusal.INVALID_PARAMETER, String.valueOf(e.getMessage()));
    }
    Map<String, ?> value =
        Map.of("task", "value", "queue", Signal.QUEUE, "args", List.of(wanted.value));
    return submit(
        Json.forTrees()
            .valueToTree(
                Map.of(
                    "task", Signal.TASK,
                    "args", List.of(Map.of("call", value), Map.of("call", wanted.receiver)),
                    "kwargs", carrier.kwargs(),
                    "options", carrier.storedOptions())),
        key,
        Duration.ZERO);
  }

  /** Returns the task of a name that has taken a unique key last. */
  public UUID holder(String task, String uniqueKey) {
    return durable
        .holder(task, uniqueKey)
        .orElseThrow(() ->
            new RefusalException(
                Refusal.TASK_NOT_FOUND, "no task of this name holds this unique key"));
  }

  /**
   * Lets a held task go on. Returns false if it is not held.
   *
   * @param choice may be null unless the task has begun steps after its failure
   */
  public boolean resume(ApiCaller by, StoredTask task, @Nullable RepairChoice choice) {
    List<String> obstacles =
        unchanged(by, task.id(), () -> repairs.resume(List.of(task.id()), choice, clock.instant()));
    String from = choice == null ? null : choice.step();
    if (obstacles.contains(Repairs.Obstacle.NEEDS_CHOICE)) {
      LaterSteps later = task.undecided(); // null if the task was held since it was read
      throw new RefusalException(
              Refusal.NEEDS_CHOICE,
              later == null
                  ? "choose a step to resume it from, or keep the later steps"
                  : later.choices())
          .with("id", task.id());
    }
    if (obstacles.contains(Repairs.Obstacle.NO_SUCH_STEP)) {
      throw RefusalException.invalid(
          "from", "must be the name of a step of a durable task, not '%s'".formatted(from));
    }
    if (obstacles.isEmpty()) {
      by.changed(
          "task.resume",
          task.id(),
          choice == null ? "" : from == null ? "keeping later steps" : "from " + from);
    }
    return obstacles.isEmpty();
  }

  /** Ends the wait of a task for its time or its retry. Returns false if it has none. */
  public boolean runNow(ApiCaller by, StoredTask task) {
    boolean hasWaited = unchanged(by, task.id(), () -> repairs.endWait(task.id(), clock.instant()));
    if (hasWaited) {
      by.changed("task.resume", task.id(), "before its time");
    }
    return hasWaited;
  }

  /** Reads the choice of a resume; null if there is none. */
  public static @Nullable RepairChoice choice(@Nullable String from, boolean keepsLaterSteps) {
    if (from != null && (keepsLaterSteps || !StepRecord.isName(from))) {
      throw RefusalException.invalid("from", "must be the name of a step, and cannot go with keep");
    }
    return from != null || keepsLaterSteps ? new RepairChoice(from) : null;
  }

  /** Ends a held task as failed. Returns false if it is not held. */
  public boolean fail(ApiCaller by, StoredTask task, boolean undo) {
    boolean wasHeld =
        unchanged(by, task.id(), () -> repairs.fail(List.of(task.id()), undo, clock.instant())) > 0;
    if (wasHeld) {
      by.changed("task.fail", task.id(), undo ? "with its undo" : "without its undo");
    }
    return wasHeld;
  }

  /**
   * Lets the strictly ordered key go on that a failed task has stopped. Returns false if it has
   * stopped none.
   */
  public boolean skip(ApiCaller by, StoredTask task) {
    boolean hadStopped =
        task.state() == TaskState.FAILED && admission.skip(task.id(), clock.instant());
    if (hadStopped) {
      by.changed("task.skip", task.id(), "");
    }
    return hadStopped;
  }
}
