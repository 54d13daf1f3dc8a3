package dev.warren.client.stored;

import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.time.Deadline;
import dev.warren.time.Pace;
import dev.warren.time.RetryLoop;
import dev.warren.transport.Transport;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.RehearsalSource;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Silent;
import dev.warren.wire.step.StepAnswer.Unfit;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.Unfinished;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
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

  /**
   * Further requests wait here, before their timeout begins. Thousands at once would all time out,
   * and be repeated while the engine still works on them.
   */
  private static final int MAX_IN_FLIGHT = 256;

  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
  private final Function<String, EngineLine> opener;
  private final Map<String, EngineLine> lines = new ConcurrentHashMap<>();
  private final Map<EngineLine, ClaimBreaker> breakers = new ConcurrentHashMap<>();
  private final EngineLine line;

  /** Touches the broker only when it is first used. */
  public StepClient(Transport transport, WireFormat wire, ScheduledExecutorService timer) {
    this.opener = intake -> EngineLine.of(transport, wire, () -> timer, ANSWERS, intake);
    this.line = lines.computeIfAbsent(transport.settings().intake(), opener);
  }

  /**
   * Asks until an engine answers, for about half a minute. An interrupt lets the current try end,
   * because a step that has run is worth recording, and stays set. Never throws.
   *
   * @param intake that of the task's store; null for the one in this worker's settings
   */
  public StepAnswer ask(@Nullable String intake, Operation operation, RunRequest request) {
    return inTurn(request, () -> ask(lineOf(intake), operation, request, Pace.of(PATIENCE)));
  }

  /** As {@link #ask}, for a few seconds at most; see {@link ClaimBreaker}. */
  public StepAnswer askBriefly(@Nullable String intake, RunRequest request) {
    EngineLine its = lineOf(intake);
    ClaimBreaker breaker = breakers.computeIfAbsent(its, first -> new ClaimBreaker());
    return inTurn(
        request, () -> breaker.call(timeout -> ask(its, Operation.STEP, request, timeout)));
  }

  /**
   * An interrupt ends the wait for a turn. A claim is then left, and anything else sent at once.
   */
  private StepAnswer inTurn(RunRequest request, Supplier<StepAnswer> asking) {
    try {
      if (!inFlight.tryAcquire()) {
        inFlight.acquire();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return request.request() instanceof StepRequest.RunClaim
          ? new Silent("it was interrupted before its claim")
          : asking.get();
    }
    try {
      return asking.get();
    } finally {
      inFlight.release();
    }
  }

  private static StepAnswer ask(
      EngineLine its, Operation operation, RunRequest request, Duration patience) {
    Deadline end = Deadline.in(patience);
    try {
      return retrying(end)
          .on(e -> e instanceof CompletionException && !(e.getCause() instanceof EncodingException))
          .call(() -> its.step(operation, request, end.left()));
    } catch (CompletionException e) {
      return e.getCause() instanceof EncodingException tooLarge
          ? new Unfit("a step cannot be sent: " + tooLarge.getMessage())
          : silent(Objects.requireNonNullElse(e.getCause(), e));
    } catch (WarrenException | JacksonException e) {
      return silent(e);
    }
  }

  private static RetryLoop retrying(Deadline end) {
    return new RetryLoop(FIRST_PAUSE, LONGEST_PAUSE)
        .until(end)
        .pausingWith(pause -> {
          TimeUnit.NANOSECONDS.sleep(Math.min(pause.toNanos(), end.left().toNanos()));
          return !end.hasPassed();
        });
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
  public StepAnswer read(RunRequest request) {
    return ask(null, Operation.REHEARSE, request);
  }

  /** Asks until an engine answers, for about half a minute. */
  @Override
  public Unfinished unfinished(List<String> queues, String cursor) {
    try {
      JsonNode answer =
          retrying(Deadline.in(Pace.of(PATIENCE)))
              .on(CompletionException.class::isInstance)
              .call(() ->
                  line.ask(Operation.REHEARSE, Map.of("queues", queues, "cursor", cursor)).join());
      return JsonMapper.shared().treeToValue(answer, Unfinished.class);
    } catch (CompletionException e) {
      throw e.getCause() instanceof WarrenException known ? known : e;
    }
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
    return new Silent(String.valueOf(why.getMessage()));
  }

  @Override
  public void close() {
    lines.values().forEach(EngineLine::close);
  }
}
