package dev.warren.worker.execute;

import dev.warren.WarrenException;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.codec.DroppedFields;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.step.EndNote;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.RehearsalSource;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.Unfinished;
import dev.warren.worker.Rehearsal;
import dev.warren.worker.Rehearsal.Effect;
import dev.warren.worker.Rehearsal.Finding;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.step.CodeDoesNotFit;
import dev.warren.worker.step.RehearsalLine;
import dev.warren.worker.step.RehearsalLine.Judgement;
import dev.warren.worker.step.StepLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Tries a registry's tasks against the unfinished ones of a store. It begins no step and writes
 * nothing. Its memory is bounded, however many tasks there are. For one rehearsal; not thread-safe.
 */
public final class Rehearser {
  /** After so many replays, only a few tasks of each shape are replayed. */
  private static final int ALL_UNTIL = 1000;

  private static final int OF_A_SHAPE = 3;
  private static final int MOST_SHAPES = 10_000;
  private static final int MOST_FINDINGS = 1000;

  /** Code outside steps takes no time to speak of. */
  private static final Duration LONGEST_REPLAY = Duration.ofSeconds(30);

  /** The replays of one shape. If they differ, each task of it is replayed. */
  private record Shape(int replays, @Nullable Judgement verdict, boolean isMixed) {}

  private final TaskRegistry registry;
  private final WireFormat wire;
  private final RehearsalSource engine;
  private final ThreadExecutor executor;
  private final Map<String, Shape> shapes = new HashMap<>();
  private final Map<String, Finding> findings = new HashMap<>();
  private List<String> ownQueues = List.of();
  private long tasks;
  private long replayed;
  private long alike;

  /**
   * @param timer ends a replay that takes too long
   */
  public Rehearser(
      TaskRegistry registry,
      WireFormat wire,
      RehearsalSource engine,
      ScheduledExecutorService timer) {
    this.registry = registry;
    this.wire = wire;
    this.engine = engine;
    this.executor = new ThreadExecutor(registry, timer);
  }

  /**
   * Blocks until all tasks of these queues are tried.
   *
   * @throws WarrenException if no engine answers
   */
  public Rehearsal run(List<String> queues) {
    ownQueues = queues;
    for (String cursor = ""; cursor != null; ) {
      Unfinished page = engine.unfinished(queues, cursor);
      page.tasks().forEach(call -> rehearse(call, () -> tried(call)));
      for (Unfinished.Planned planned : page.planned()) {
        Unfinished.Call call = planned.call();
        rehearse(
            call,
            () ->
                call.arguments().isEmpty()
                    ? null
                    : bind(call, message(call, call.arguments()), planned.takesResult()));
      }
      cursor = page.next();
    }
    return new Rehearsal(
        tasks,
        replayed,
        alike,
        findings.values().stream()
            .sorted(
                Comparator.comparingLong(Finding::count)
                    .reversed()
                    .thenComparing(Finding::task)
                    .thenComparing(Finding::cause))
            .toList());
  }

  private void rehearse(Unfinished.Call call, Supplier<@Nullable Judgement> trial) {
    boolean isKnown = registry.rulesOf(call.task()) != null;
    if (!isKnown
        && (call.task().startsWith("celery.")
            || call.task().equals(PlanFormat.FENCE)
            || (call.application() != null
                && !call.application().equals(registry.build().application())))) {
      return; // Warren's own, or that of another application on this queue
    }
    tasks++;
    Judgement verdict =
        isKnown
            ? trial.get()
            : new Judgement(
                call.shape() == null ? Effect.FAILED : Effect.HELD,
                "this build has no task of that name");
    if (verdict == null) {
      return;
    }
    if (verdict.effect() == null) {
      throw new WarrenException.EngineUnavailableException(
          "the rehearsal is incomplete: " + verdict.cause());
    }
    Effect effect =
        call.isFailing() && verdict.effect().isHarm() && verdict.effect() != Effect.WARNED
            ? Effect.UNREPAIRED
            : verdict.effect();
    String kind = call.task() + effect;
    String key = kind + verdict.cause().replaceAll("\\p{XDigit}*\\d[\\p{XDigit}-]*|\"[^\"]*\"", "");
    boolean hasRoom = findings.size() < MOST_FINDINGS || findings.containsKey(key);
    findings.merge(
        hasRoom ? key : kind,
        new Finding(
            call.task(), effect, hasRoom ? verdict.cause() : "further causes", 1, call.id()),
        (first, next) ->
            new Finding(first.task(), effect, first.cause(), first.count() + 1, first.example()));
  }

  private @Nullable Judgement tried(Unfinished.Call call) {
    RehearsalLine line = new RehearsalLine(call, wire, engine::read);
    String text = !call.arguments().isEmpty() ? call.arguments() : StepLine.sliced("", line::ask);
    if (line.verdict() != null || line.hasReachedItsEnd()) {
      return line.verdict();
    }
    String shape = call.shape();
    TaskMessage task = message(call, text);
    Judgement binding = bind(call, task, false);
    if (task == null || shape == null || (binding != null && binding.effect() != Effect.WARNED)) {
      return binding; // otherwise the replay finds a dropped field again
    }
    if (!registry.isDurable(call.task())) {
      return new Judgement(
          Effect.WARNED, "it is no longer durable, so all its code would run again");
    }
    Shape known = shapes.get(shape);
    if (known != null && !known.isMixed && known.replays >= OF_A_SHAPE && replayed >= ALL_UNTIL) {
      alike++;
      return known.verdict;
    }
    replayed++;
    Judgement verdict = replayAndCheck(call, task, line);

    if (known != null || shapes.size() < MOST_SHAPES) {
      shapes.put(
          shape,
          known == null
              ? new Shape(1, verdict, false)
              : new Shape(
                  known.replays + 1,
                  verdict,
                  known.isMixed || effect(known.verdict) != effect(verdict)));
    }
    return verdict;
  }

  /** Returns what is wrong with the arguments of a call; null if they fit. */
  private @Nullable Judgement bind(
      Unfinished.Call call, @Nullable TaskMessage task, boolean takesResult) {
    List<String> risks = new ArrayList<>();
    String misfit =
        task == null ? "its arguments cannot be read" : registry.misfit(task, takesResult, risks);
    if (misfit != null) {
      return new Judgement(
          call.shape() != null || registry.isDurable(call.task()) ? Effect.HELD : Effect.FAILED,
          misfit);
    }
    return risks.isEmpty() ? null : new Judgement(Effect.WARNED, risks.get(0));
  }

  private static @Nullable Effect effect(@Nullable Judgement verdict) {
    return verdict == null ? null : verdict.effect();
  }

  /** The task as it would come from the broker. */
  private @Nullable TaskMessage message(Unfinished.Call call, String arguments) {
    JsonNode both = wire.mapper().readTree(arguments);
    Map<String, JsonNode> kwargs = new LinkedHashMap<>();
    both.path(1).forEachEntry(kwargs::put);
    Map<String, @Nullable Object> headers = new LinkedHashMap<>();
    wire.mapper()
        .readTree(Objects.requireNonNullElse(call.headers(), "{}"))
        .forEachEntry((name, value) -> headers.put(name, CustomHeaders.plain(value)));
    WireFormat any = wire.ofAnySize();
    return any.readTask(
            any.writeTask(
                TaskMessage.of(
                        call.id().toString(),
                        call.task(),
                        List.copyOf(both.path(0).values()),
                        kwargs)
                    .withHeaders(headers)
                    .replyingTo(WireFormat.STORE_REPLIES)
                    .limitedTo(LONGEST_REPLAY)))
        .value();
  }

  /** A task that replays well may still have lost a field, its signal or its undo. */
  private @Nullable Judgement replayAndCheck(
      Unfinished.Call call, TaskMessage task, RehearsalLine line) {
    List<String> risks = new ArrayList<>();
    Judgement verdict =
        DroppedFields.during(
                field -> risks.add(field.message()), () -> Optional.ofNullable(replay(task, line)))
            .orElse(null);
    if (verdict != null) {
      return verdict;
    }
    if (!call.signals().isEmpty()
        && !line.awaited().isEmpty()
        && !call.signals().equals(line.awaited())) {
      risks.add(
          "it goes on waiting for the signals %s, and this build asks for %s; keep them for this step"
              .formatted(call.signals(), line.awaited()));
    }
    line.undos().stream()
        .map(undo -> misfit(call, undo))
        .filter(Objects::nonNull)
        .forEach(risks::add);
    return risks.isEmpty() ? null : new Judgement(Effect.WARNED, risks.get(0));
  }

  /** Why this build could not run an undo call; null if it could, or if others run it. */
  private @Nullable String misfit(Unfinished.Call of, StepRecord undo) {
    JsonNode entry = wire.mapper().readTree(Objects.requireNonNullElse(undo.value(), ""));
    String name = entry.path("task").asString("");
    if (!ownQueues.contains(entry.path("queue").asString("")) || PlanFormat.is(name)) {
      return null;
    }
    String arguments =
        "[%s,%s]"
            .formatted(
                entry.has("args") ? entry.get("args") : "[]",
                entry.has("kwargs") ? entry.get("kwargs") : "{}");
    var call =
        new Unfinished.Call(of.id(), name, arguments, of.headers(), null, false, null, List.of());
    Judgement why =
        registry.rulesOf(name) == null
            ? new Judgement(Effect.FAILED, "this build has no such task")
            : bind(call, message(call, arguments), false);
    return why == null
        ? null
        : "its undo '%s' could not call %s: %s".formatted(undo.name(), name, why.cause());
  }

  private @Nullable Judgement replay(TaskMessage task, RehearsalLine line) {
    Outcome outcome = StepLine.during(line, () -> executor.run(task, () -> false, progress -> {}));
    if (line.verdict() != null
        || !(outcome instanceof Outcome.Unsuccessful failed)
        || line.hasReachedItsEnd()) {
      return line.verdict();
    }
    TaskError error = failed.error();
    String cause =
        error.type().equals(CodeDoesNotFit.class.getSimpleName())
            ? error.message()
            : error.type() + ": " + error.message();
    EndNote note = failed.failure().end();
    boolean isHeld = note == EndNote.HELD || (registry.isDurable(task.task()) && note == null);
    boolean isLate = outcome instanceof Outcome.Failed && outcome.hasTimeLimitError();
    return new Judgement(
        isLate ? Effect.UNKNOWN : isHeld ? Effect.HELD : Effect.FAILED, OneLine.of(cause));
  }
}
