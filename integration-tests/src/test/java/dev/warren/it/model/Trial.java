package dev.warren.it.model;

import dev.warren.Shared;
import dev.warren.StoredMap;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.NoSuchTaskException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.it.kit.Rest;
import dev.warren.it.model.Program.Door;
import dev.warren.it.model.Program.Kind;
import dev.warren.it.model.Program.Line;
import dev.warren.wire.IntakeFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** One execution of a program, on one thread and with keys of its own. */
final class Trial {
  private static final Duration POLL = Duration.ofMillis(20);
  private static final List<Long> ITEMS = List.of(3L, 1L, 2L);

  /** The rules that were broken, each with its first case. */
  final Map<String, String> broken = new LinkedHashMap<>();

  final Site site;
  final Program program;

  /** False if the machine was so slow that an outcome is unknown. Nothing is judged then. */
  boolean isConclusive = true;

  private final String name;
  private final Duration patience;
  private final Journal journal;
  private final Map<Integer, Call> latest = new HashMap<>();
  private final List<Call> accepted = new ArrayList<>();
  private final List<Life> lives = new ArrayList<>();
  private final Set<TaskId<Long>> underway = new HashSet<>();
  private final List<StoredMap<Long>> maps = new ArrayList<>();
  private @Nullable Shared<String> shared;

  /**
   * Does not run it yet.
   *
   * @param patience how long it waits for what must happen
   */
  Trial(Site site, Program program, Duration patience) {
    this.site = site;
    this.program = program;
    this.patience = patience;
    name = Customer.prefixOf(program) + "seed" + program.seed() + "-" + Journal.tick();
    journal = site.worker.journal(name);
  }

  Trial run() {
    try {
      for (Line line : program.lines()) {
        perform(line);
      }
      if (finish()) {
        lives.sort(Comparator.comparingLong(life -> life.calls().get(0).madeAt));
        new Rules(this).judge(lives, journal.runs);
      }
    } catch (EngineUnavailableException | OutcomeUnknownException e) {
      isConclusive = false;
    } catch (RuntimeException | InterruptedException e) {
      broken("nothing throws " + e.getClass().getSimpleName(), "%s", e.getMessage());
    } finally {
      journal.release();
    }
    return this;
  }

  private void perform(Line line) throws InterruptedException {
    if (line.operation() == Operation.CALL) {
      journal.expect(line);
      latest.put(line.number(), newCall(line, null));
    }
    Call call = Objects.requireNonNull(latest.get(line.number()));
    boolean needsAnId = !Set.of(Operation.CALL, Operation.REPEAT).contains(line.operation());
    if (needsAnId && (call.id == null || call.life != null)) {
      return;
    }
    if (line.door() == Door.REST) {
      sync();
    }
    try {
      line.operation().perform(this, call, line.door());
    } catch (NoSuchTaskException e) {
      broken("each id works in " + line.operation(), "no such task: %s", line);
    }
  }

  Call newCall(Line line, @Nullable Call retryOf) {
    return new Call(name, line, retryOf, this::shared);
  }

  private Shared<String> shared() {
    if (shared == null) {
      shared = site.warren.pool().share("seed" + program.seed());
    }
    return shared;
  }

  void map(TaskCall<Long> call) {
    maps.add(site.tasks.map(call, ITEMS));
  }

  void enqueue(Call call, TaskCall<Long> task) {
    Line line = call.line;
    Call holder = holderOfIdempotencyKey(call);
    boolean isWrong = Option.areWrong(line.options());
    call.sent = task;
    TaskId<Long> id;
    try {
      id = send(line.door(), task);
    } catch (TaskRefusedException | IllegalArgumentException e) {
      // An expiry that has passed, or comes before the end of the quiet time, is refused.
      Instant start =
          Instant.now()
              .plus(line.options().contains(Option.DEBOUNCE) ? Option.quiet() : Duration.ZERO);
      boolean isLate = task.expires() != null && !task.expires().isAfter(start);
      if (!isWrong
          && !(holder == null && isLate)
          && !(holder != null && holder.line.number() != line.number())
          && !(line.kind() == Kind.WORKFLOW && Option.mayNotFitAWorkflow(line.options()))) {
        broken(
            holder == null ? "a right call is accepted" : "the same call can be repeated",
            "%s: %s",
            call,
            e.getMessage());
      }
      return;
    }
    if (line.door() == Door.ROLLBACK) {
      return;
    }
    if (line.door() != Door.REST) {
      underway.add(id);
    }
    if (holder != null && holder.id().equals(id)) {
      return;
    }
    if (holder != null
        && holder.line.number() != line.number()
        && line.door() != Door.REST) { // it has gone through the outbox
      sync();
      if (!get(Site.TASKS + "/" + id).at("/error/type").asString("").equals(IntakeFormat.REFUSED)) {
        broken("another call with a key leads to its own refusal", "%s and %s", holder, call);
      }
      return;
    }
    if (holder != null) {
      broken("an idempotency key has one id", "%s and %s", holder, call);
    }
    if (isWrong) {
      broken("a wrong call is refused at once", "%s is accepted", call);
      return;
    }
    call.id = id;
    accepted(call);
  }

  private @Nullable Call holderOfIdempotencyKey(Call call) {
    return living().stream()
        .filter(one -> call.has(Option.IDEMPOTENT) && one.has(Option.IDEMPOTENT))
        .filter(one -> one.retryOf == null && one.idempotencyKey().equals(call.idempotencyKey()))
        .findFirst()
        .orElse(null);
  }

  private TaskId<Long> send(Door door, TaskCall<Long> task) {
    return switch (door) {
      case JAVA -> site.tasks.enqueue(task);
      case TRANSACTION, ROLLBACK ->
          site.transaction.execute(open -> {
            if (door == Door.ROLLBACK) {
              open.setRollbackOnly();
            }
            return site.tasks.enqueue(task);
          });
      case REST -> {
        sync();
        String key = task.idempotencyKey();
        Map<String, String> headers = key == null ? Map.of() : Map.of("Idempotency-Key", key);
        yield id(read(site.rest.post(Site.TASKS, headers, body(task))));
      }
    };
  }

  private static Map<String, Object> body(TaskCall<Long> task) {
    Map<String, @Nullable Object> options = new HashMap<>(task.storedOptions());
    options.put("headers", task.headers().isEmpty() ? null : task.headers());
    options.put("eta", task.eta());
    options.put("countdown", task.countdown() == null ? null : task.countdown().toMillis() / 1e3);
    options.put("expires", task.expires());
    options.put("timeLimit", task.timeLimit() == null ? null : task.timeLimit().toMillis() / 1e3);
    options.values().removeIf(Objects::isNull);
    return Map.of(
        "task", task.task().name(),
        "args", task.args(),
        "kwargs", task.kwargs(),
        "options", options);
  }

  void accepted(Call call) {
    accepted.add(call);
    latest.put(call.line.number(), call);
    if (!underway.contains(call.id())) {
      call.storedBy = Journal.tick();
    }
  }

  private List<Call> living() {
    return accepted.stream().filter(call -> call.life == null).toList();
  }

  boolean isCancelling() {
    return accepted.stream().anyMatch(call -> call.isCancelled);
  }

  /**
   * Waits until the engine has all calls so far, because REST knows nothing of those on their way.
   * The intake keeps its order, so a later call that has arrived proves that.
   */
  void sync() {
    if (underway.isEmpty()) {
      return;
    }
    await("the outbox", () -> underway.stream().noneMatch(site::isInOutbox));
    TaskId<Long> last = site.tasks.enqueue(ModelTasks.ECHO.with(0));
    await("the intake", () -> site.rest.get(Site.TASKS + "/" + last).status() == 200);
    underway.clear();
    accepted.forEach(call -> call.storedBy = Math.min(call.storedBy, Journal.tick()));
  }

  /** Lets the runs of all calls so far end, and gives each durable one a signal. */
  void release() throws InterruptedException {
    journal.release();
    for (Call call : living()) {
      if (!call.isSignalled) {
        try {
          Operation.SIGNAL.perform(this, call, Door.JAVA);
        } catch (NoSuchTaskException e) {
          broken("each id works in SIGNAL", "no such task: %s", call);
        }
      }
    }
  }

  /** The result of a call by its handle, or how it has ended; null if it has not ended in time. */
  @Nullable String outcome(Call call, Duration wait) throws InterruptedException {
    try {
      return String.valueOf(site.tasks.result(call.id()).get(wait));
    } catch (TaskFailedException | TaskRevokedException | TaskRefusedException e) {
      return "none";
    } catch (TimeoutException e) {
      return null;
    }
  }

  /** Returns whether all tasks have ended. */
  private boolean finish() throws InterruptedException {
    sync();
    for (Call call : living()) {
      if (call.has(Option.TOMORROW) && call.retryOf == null) {
        Operation.CANCEL.perform(this, call, Door.JAVA);
      }
    }
    release();
    if (!poll(patience, () -> living().stream().filter(call -> !hasEnded(call)).count() == 0)) {
      List<Call> waiting = living().stream().filter(call -> !hasEnded(call)).toList();
      for (Call call : waiting) {
        broken("each task ends", "%s: %s", call, get(call.path() + "/why"));
      }
      return false;
    }
    for (Call call : living()) {
      String result = get(call.path()).path("result").asString("none");
      String outcome = outcome(call, patience);
      if (!result.equals(outcome)) {
        broken("a handle agrees with the store", "%s: %s and %s", call, outcome, result);
      }
    }
    for (StoredMap<Long> map : maps) {
      if (!map.await(patience).isFinished()) {
        broken("each map ends", "%s", map.status());
      } else if (!map.results().stream().toList().equals(ITEMS)) {
        broken("a map has the result of each item, in order", "%s", map.id());
      }
    }
    while (!living().isEmpty()) {
      endLife(id(get(living().get(0).path())));
    }
    return true;
  }

  /** Also resumes a held task, and lets a key go on that this call's failure has stopped. */
  private boolean hasEnded(Call call) {
    JsonNode view = get(call.path());
    if (isHeld(view)) {
      site.rest.post(call.path() + "/resume", Map.of());
    }
    if (view.path("state").asString().equals("FAILED")) {
      call.touch();
      site.rest.post(Site.TASKS + "/" + id(view) + "/skip", Map.of());
    }
    return isFinished(view);
  }

  /** Writes down all that is known of a finished task. The program no longer uses its ids. */
  Life endLife(TaskId<Long> id) {
    List<Call> calls =
        living().stream()
            .filter(call -> id(get(call.path())).equals(id))
            // A retry always makes its task, and may pass a duplicate that is still in the outbox.
            .sorted(Comparator.comparing(call -> call.retryOf == null))
            .toList();
    Call oldest = calls.get(0);
    Life life =
        new Life(
            get(Site.TASKS + "/" + id),
            calls,
            journal.runs.stream()
                .filter(run -> run.task().equals(id.toString()) && run.begin() > oldest.madeAt)
                .toList(),
            patiently(() ->
                    site.tasks.read(
                        calls.get(calls.size() - 1).id(), Journal.SAID, 0, Duration.ZERO))
                .chunks());
    await("a run", () -> life.runs().stream().allMatch(run -> run.ending().isDone()));
    for (Call call : calls) {
      call.touch();
      call.life = life;
    }
    lives.add(life);
    return life;
  }

  /** How each task has ended, and the ticks of its runs: a rare fault does not come again. */
  String history() {
    return lives.stream()
        .map(life ->
            "  %s: %s after %s attempts; runs %s%n"
                .formatted(
                    life,
                    life.state(),
                    life.view().path("attempts"),
                    life.runs().stream().map(run -> run.begin() + ".." + run.end()).toList()))
        .collect(Collectors.joining());
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  void broken(String rule, String format, @Nullable Object... values) {
    broken.putIfAbsent(rule, format.formatted(values));
  }

  JsonNode get(String path) {
    return patiently(() -> read(site.rest.get(path)));
  }

  JsonNode post(String path, Object body) {
    return read(site.rest.post(path, body));
  }

  /** Throws what Java's door would throw. */
  private static JsonNode read(Rest.Answer answer) {
    return switch (answer.status()) {
      case 200, 202 -> answer.json();
      case 404 -> throw new NoSuchTaskException(answer.body());
      case 409, 422 -> throw new TaskRefusedException("of REST", answer.body());
      case 503, 504 -> throw new EngineUnavailableException(answer.body());
      default -> throw new IllegalStateException(answer.status() + " " + answer.body());
    };
  }

  static TaskId<Long> id(JsonNode view) {
    return TaskId.of(view.path("id").asString(), ModelTasks.ECHO);
  }

  static boolean isHeld(JsonNode view) {
    return view.at("/waitingFor/reason").asString("").equals("repair");
  }

  static boolean isFinished(JsonNode view) {
    return view.hasNonNull("finishedAt");
  }

  /** Repeats a request that does no harm twice, until the engine answers. */
  <T> T patiently(Supplier<T> request) {
    long end = System.nanoTime() + patience.toNanos();
    while (true) {
      try {
        return request.get();
      } catch (EngineUnavailableException | OutcomeUnknownException e) {
        if (System.nanoTime() > end) {
          throw new IllegalStateException("the engine does not answer: " + e, e);
        }
        LockSupport.parkNanos(POLL.toNanos());
      }
    }
  }

  void await(String what, BooleanSupplier condition) {
    if (!poll(patience, condition)) {
      throw new IllegalStateException("waited in vain for " + what);
    }
  }

  /**
   * As {@code Deadline.await}, but on this thread, whose order counts, and without an exception.
   */
  static boolean poll(Duration limit, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      long waited = System.nanoTime() - start;
      if (waited > limit.toNanos()) {
        return false;
      }
      LockSupport.parkNanos(POLL.toNanos() + waited / 4);
    }
    return true;
  }
}
