package dev.warren.client.stored;

import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.Deadline;
import dev.warren.rabbit.connection.Pace;
import dev.warren.rabbit.connection.RetryLoop;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.RehearsalSource;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.Unfinished;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends a worker's requests to an engine: those of claimed tasks, and about blobs. Thread-safe. */
public final class StepClient implements RehearsalSource {

  private static final String ANSWERS = StepAnswer.QUEUES;

  /** Outlasts the restart of an engine or of its database. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

  /** Messages name intakes, so their number needs a bound. */
  private static final int MOST_INTAKES = 16;

  private final Function<String, EngineLine> opener;
  private final Map<String, EngineLine> lines = new ConcurrentHashMap<>();
  private final EngineLine line;

  /** Touches the broker only when it is first used. */
  public StepClient(Broker broker, WireFormat wire, ScheduledExecutorService timer) {
    this.opener = intake -> new EngineLine(broker, wire, () -> timer, ANSWERS, intake);
    this.line = lines.computeIfAbsent(broker.settings().intake(), opener);
  }

  /**
   * Asks until an engine answers, for about half a minute. An interrupt lets the current try end,
   * because a step that has run is worth recording, and stays set. Never throws.
   *
   * @param intake that of the task's store; null for the one in this worker's settings
   */
  public StepAnswer ask(@Nullable String intake, Operation operation, StepRequest request) {
    EngineLine its = lineOf(intake);
    try {
      return patiently()
          .on(
              e -> {
                boolean isTransient =
                    e instanceof CompletionException
                        && !(e.getCause() instanceof EncodingException);
                if (isTransient) {
                  its.avoidOwnEngine();
                }
                return isTransient;
              })
          .call(() -> its.step(operation, request));
    } catch (CompletionException e) {
      return e.getCause() instanceof EncodingException tooLarge
          ? StepAnswer.of(
              StepAnswer.Verdict.UNFIT, "a step cannot be sent: " + tooLarge.getMessage())
          : silent(Objects.requireNonNullElse(e.getCause(), e));
    } catch (WarrenException | JacksonException e) {
      return silent(e);
    }
  }

  private static RetryLoop patiently() {
    return new RetryLoop(FIRST_PAUSE, LONGEST_PAUSE).until(Deadline.in(Pace.of(PATIENCE)));
  }

  /**
   * Returns those of some tasks whose blobs the store does not need. Blocks for an engine.
   *
   * @throws WarrenException if none answers
   */
  public Set<UUID> unneeded(Set<UUID> owners) {
    try {
      List<String> left = owners.stream().map(UUID::toString).toList();
      for (String cursor = new UUID(0, 0).toString(); !cursor.isEmpty(); ) {
        JsonNode answer = line.ask(Operation.BLOBS, Map.of("ids", left, "cursor", cursor)).join();
        left = answer.path("unneeded").valueStream().map(JsonNode::asString).toList();
        cursor = answer.path("cursor").asString("");
      }
      return left.stream().map(UUID::fromString).collect(Collectors.toSet());
    } catch (CompletionException e) {
      throw e.getCause() instanceof WarrenException known ? known : e;
    }
  }

  @Override
  public StepAnswer read(StepRequest request) {
    return ask(null, Operation.REHEARSE, request);
  }

  /** Asks until an engine answers, for about half a minute. */
  @Override
  public Unfinished unfinished(List<String> queues, String cursor) {
    try {
      JsonNode answer =
          patiently()
              .on(CompletionException.class::isInstance)
              .call(
                  () ->
                      line.ask(Operation.REHEARSE, Map.of("queues", queues, "cursor", cursor))
                          .join());
      return JsonMapper.shared().treeToValue(answer, Unfinished.class);
    } catch (CompletionException e) {
      throw e.getCause() instanceof WarrenException known ? known : e;
    }
  }

  /** Asks whether a task has succeeded. Never blocks. Fails if no engine answers. */
  public CompletableFuture<Boolean> hasSucceeded(@Nullable String intake, UUID task) {
    return find(intake, Map.of("id", task.toString()))
        .thenApply(status -> status.path("state").asString("").equals("SUCCEEDED"));
  }

  /** As {@link #hasSucceeded}, for whether the store would ignore a failure of this message. */
  public CompletableFuture<Boolean> isStale(
      @Nullable String intake, TaskMessage task, @Nullable Long ticket, @Nullable String lineage) {
    Map<String, Object> members = new HashMap<>(Map.of("id", task.id(), "attempt", task.attempt()));
    if (ticket != null) {
      members.put("ticket", ticket);
    }
    if (lineage != null) {
      members.put("lineage", lineage);
    }
    return find(intake, members).thenApply(answer -> answer.path("stale").asBoolean(false));
  }

  private CompletableFuture<JsonNode> find(@Nullable String intake, Map<String, Object> request) {
    return CompletableFuture.completedFuture(request)
        .thenCompose(members -> lineOf(intake).ask(Operation.FIND, members));
  }

  private EngineLine lineOf(@Nullable String intake) {
    if (intake == null) {
      return line;
    }
    return lines.size() < MOST_INTAKES
        ? lines.computeIfAbsent(intake, opener)
        : lines.getOrDefault(intake, line);
  }

  private static StepAnswer silent(Throwable why) {
    return StepAnswer.of(StepAnswer.Verdict.SILENT, String.valueOf(why.getMessage()));
  }

  @Override
  public void close() {
    lines.values().forEach(EngineLine::close);
  }
}
