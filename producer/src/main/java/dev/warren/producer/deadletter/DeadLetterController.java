package dev.warren.producer.deadletter;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.engine.api.DeadLettersApi;
import dev.warren.engine.api.DeadLettersApi.CallBody;
import dev.warren.engine.api.DeadLettersApi.Fate;
import dev.warren.engine.api.DeadLettersApi.Verdict;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.deadletter.FoundLettersView.FoundLetterView;
import dev.warren.producer.queue.QueueController;
import dev.warren.producer.security.Scope;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemAdvice;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.QueryParam;
import dev.warren.transport.DeadLetter;
import dev.warren.transport.DeadLetters;
import dev.warren.transport.Queues;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/**
 * Shows the dead letters of a queue, and lets an operator requeue or drop them. Blocks for the
 * broker; one call at a time has access to a queue's dead letters.
 */
@RestController
@RequestMapping(path = "/api/v1/dead-letters", produces = MediaType.APPLICATION_JSON_VALUE)
public record DeadLetterController(
    Queues broker, DeadLetters deadLetters, ObjectBody body, DeadLettersApi stored) {

  private static final int BRIEF = 4 * 1024;
  private static final int WHOLE = 1024 * 1024;
  private static final int MANY = 1000;
  private static final String REASON = "the code of a reason, such as worker-lost";
  private static final String TASK = "the task's name";
  private static final Pattern KEY = Pattern.compile("[0-9a-f]{32}");

  /** The oldest dead letters of a queue. */
  public record DeadLetterListView(String queue, List<DeadLetterView> messages) {}

  /**
   * The effect of a call.
   *
   * @param requeued how many messages are now in {@code <queue>.due}, or run as the retries of
   *     their stored tasks
   * @param dropped how many messages were removed; by a requeue, because their tasks had run again
   *     already
   * @param left how many dead letters remain
   * @param skipped how many messages a requeue has left, by the reasons of a bulk retry
   */
  @JsonInclude(Include.NON_NULL)
  public record DoneView(
      @Nullable Integer requeued,
      @Nullable Integer dropped,
      @Nullable Long left,
      @Nullable Map<String, Integer> skipped) {
    DoneView(@Nullable Integer requeued, @Nullable Integer dropped, @Nullable Long left) {
      this(requeued, dropped, left, null);
    }
  }

  /** The oldest messages of all queues that match, without removing them. */
  @GetMapping
  @Operation(summary = "List dead letters of all queues")
  FoundLettersView all(
      @QueryParam("only those of this queue") @Nullable String queue,
      @QueryParam(REASON) @Nullable String reason,
      @QueryParam(TASK) @Nullable String task,
      @QueryParam(QueryParam.LIMIT) @Min(1) @Max(Parameters.LARGEST_PAGE) @Nullable Integer limit,
      @QueryParam("how many matches of each queue to leave out. Default: 0")
          @Min(0)
          @Max(DeadLetters.MOST)
          @Nullable Integer skip,
      Principal caller) {
    broker.requireConnected();
    LetterFilter filter = new LetterFilter(reason, task);
    int most = Parameters.pageSize(limit);
    List<FoundLetterView> found = new ArrayList<>();
    List<String> busy = new ArrayList<>();
    for (String name : broker.knownQueues().names()) {
      if (queue == null || queue.equals(name)) {
        AtomicInteger toSkip = new AtomicInteger(skip == null ? 0 : skip);
        try {
          deadLetters
              .list(name, most + 1, BRIEF, filter.and(one -> toSkip.getAndDecrement() <= 0))
              .forEach(one ->
                  found.add(
                      new FoundLetterView(
                          name, DeadLetterView.brief(one, stored.secrets()).shownTo(caller))));
        } catch (DeadLetters.BusyException e) {
          busy.add(name);
        } catch (NoSuchQueueException e) {
          // a queue that nobody has used has no dead letters
        }
      }
    }
    Comparator<FoundLetterView> byTime =
        Comparator.comparing(one -> String.valueOf(one.letter().time()));
    if (found.stream().map(FoundLetterView::queue).distinct().count() > 1) {
      found.sort(byTime); // one queue is cut in its own order, or skip would miss messages
    }
    return new FoundLettersView(
        found.stream().limit(most).sorted(byTime).toList(),
        busy,
        found.stream().skip(most).map(FoundLetterView::queue).distinct().toList());
  }

  /** The oldest messages, in their order, without removing them. */
  @GetMapping("/{queue}")
  @Operation(summary = "List dead letters")
  DeadLetterListView list(
      @PathVariable String queue,
      @QueryParam(QueryParam.LIMIT) @Min(1) @Max(Parameters.LARGEST_PAGE) @Nullable Integer limit,
      Principal caller) {
    int most = Parameters.pageSize(limit);
    List<DeadLetter> letters = at(queue, () -> deadLetters.list(queue, most, BRIEF, one -> true));
    return new DeadLetterListView(
        queue,
        letters.stream()
            .map(one -> DeadLetterView.brief(one, stored.secrets()).shownTo(caller))
            .toList());
  }

  /** One message, with its headers and its body. */
  @GetMapping("/{queue}/{key}")
  @Operation(summary = "Get a dead letter")
  DeadLetterView one(@PathVariable String queue, @PathVariable String key, Principal caller) {
    return DeadLetterView.whole(find(queue, key, WHOLE), stored.secrets()).shownTo(caller);
  }

  private DeadLetter find(String queue, String key, int bodyBytes) {
    DeadLetter found =
        isKey(key)
            ? this.<@Nullable DeadLetter>at(queue, () -> deadLetters.find(queue, key, bodyBytes))
            : null;
    if (found == null) {
      throw missing(key);
    }
    return found;
  }

  /**
   * Requeues a message ahead of new ones, as it was before it was dead-lettered. A body replaces
   * parts of its call.
   */
  @PostMapping("/{queue}/{key}/requeue")
  @Audited("dead-letter.requeue")
  @Operation(summary = "Requeue a dead letter")
  @JsonBody(value = CallBody.class, required = false)
  DoneView requeue(
      @PathVariable String queue, @PathVariable String key, HttpServletRequest request) {
    JsonNode change = body.read(request, CallBody.class);
    if (!change.isEmpty() && !Scope.ADMIN.isGranted()) {
      Scope.SUBMIT.require(); // another call is another task
    }
    WireMessage letter = find(queue, key, change.isEmpty() ? 0 : Integer.MAX_VALUE).message();
    WireMessage changed = change.isEmpty() ? null : stored.change(letter, change);
    Verdict verdict = AuditNote.during(request, () -> stored.retry(letter, changed));
    if (verdict.fate() == Fate.SKIPPED || (verdict.fate() == Fate.OUTDATED && changed != null)) {
      throw new ProblemException(
              Problem.CANNOT_RUN_AGAIN,
              "this message is of stored task %s, which does not run again from here (%s); look at that task, and drop the message"
                  .formatted(WireFormat.taskId(letter), verdict.reason()))
          .with("reason", verdict.reason());
    }
    if (verdict.fate() != Fate.PUBLISH) {
      change(request, queue, () -> deadLetters.drop(queue, key));
    } else if (!change(request, queue, () -> deadLetters.requeue(queue, key, changed))) {
      throw missing(key);
    }
    if (changed != null) {
      AuditNote.add(request, "with other " + String.join(", ", change.propertyNames()));
    }
    return verdict.fate() == Fate.OUTDATED ? new DoneView(0, 1, null) : new DoneView(1, null, null);
  }

  /** Removes a message for good. */
  @DeleteMapping("/{queue}/{key}")
  @Audited("dead-letter.drop")
  @Operation(summary = "Drop a dead letter")
  DoneView drop(@PathVariable String queue, @PathVariable String key, HttpServletRequest request) {
    if (!isKey(key) || !change(request, queue, () -> deadLetters.drop(queue, key))) {
      throw missing(key);
    }
    return new DoneView(null, 1, null);
  }

  /** Requeues the oldest of the present messages that match. */
  @PostMapping("/{queue}/requeue")
  @Audited("dead-letter.requeue")
  @Operation(summary = "Requeue the oldest dead letters")
  DoneView requeueAll(
      @PathVariable String queue,
      @QueryParam(REASON) @Nullable String reason,
      @QueryParam(TASK) @Nullable String task,
      @QueryParam("how many at most. Default: 1000") @Min(1) @Max(Parameters.LARGEST_PAGE)
          @Nullable Integer limit,
      HttpServletRequest request) {
    int most = limit == null ? MANY : limit;
    LetterFilter filter = new LetterFilter(reason, task);
    DeadLettersApi.Many many = new DeadLettersApi.Many(stored);
    DeadLetters.Moved moved =
        change(
            request,
            queue,
            () -> deadLetters.requeueAll(queue, most, filter.and(many::take), many::needsCopy));
    int requeued = Math.max(0, moved.messages() - many.outdated());
    AuditNote.add(request, filter.toString(), moved.messages());
    if (moved.failure() != null) {
      throw ProblemAdvice.problem(moved.failure())
          .with("requeued", requeued)
          .with("left", moved.left());
    }
    return new DoneView(
        requeued,
        many.outdated() == 0 ? null : many.outdated(),
        moved.left(),
        many.skipped().isEmpty() ? null : many.skipped());
  }

  /** Removes the oldest messages that match for good. */
  @DeleteMapping("/{queue}")
  @Audited("dead-letter.drop")
  @Operation(summary = "Drop the oldest dead letters")
  DoneView dropAll(
      @PathVariable String queue,
      @QueryParam(REASON) @Nullable String reason,
      @QueryParam(TASK) @Nullable String task,
      @QueryParam("how many at most. Default: 1000") @Min(1) @Max(Parameters.LARGEST_PAGE)
          @Nullable Integer limit,
      HttpServletRequest request) {
    int most = limit == null ? MANY : limit;
    LetterFilter filter = new LetterFilter(reason, task);
    DeadLetters.Moved moved =
        change(request, queue, () -> deadLetters.dropAll(queue, most, filter));
    AuditNote.add(request, filter.toString(), moved.messages());
    return new DoneView(null, moved.messages(), moved.left());
  }

  private <T> T change(HttpServletRequest request, String queue, Supplier<T> call) {
    return at(queue, () -> AuditNote.during(request, call));
  }

  private <T extends @Nullable Object> T at(String queue, Supplier<T> call) {
    QueueController.requireKnown(broker, queue);
    broker.requireConnected();
    try {
      return call.get();
    } catch (DeadLetters.BusyException e) {
      throw new ProblemException(Problem.DEAD_LETTERS_BUSY, String.valueOf(e.getMessage()));
    }
  }

  private static boolean isKey(String key) {
    return KEY.matcher(key).matches();
  }

  private static ProblemException missing(String key) {
    return new ProblemException(
            Problem.MESSAGE_NOT_FOUND,
            "this message is no longer among the oldest %d; somebody may have requeued or dropped it"
                .formatted(DeadLetters.MOST))
        .with("key", isKey(key) ? key : "");
  }
}
