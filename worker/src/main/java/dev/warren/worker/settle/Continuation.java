package dev.warren.worker.settle;

import dev.warren.wire.ChordMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.celery.Canvas;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.celery.Step;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.StringNode;

/**
 * Creates the follow-up tasks of an ended task from the signatures in its message, as Celery's
 * workers do. A follow-up task without an id gets a deterministic id, because the task before it
 * may run twice.
 *
 * @see <a href="https://github.com/celery/celery/blob/main/celery/app/trace.py">trace.py</a>
 */
public final class Continuation {

  /**
   * A task to send.
   *
   * @param queue the target queue
   */
  public record Sending(String queue, TaskMessage task) {}

  private final TaskMessage ended;
  private final String itsQueue;
  private final Instant now;
  private final boolean inheritsPriority;
  private final List<Sending> sendings = new ArrayList<>();

  /**
   * @param itsQueue the queue of the ended task, and the default queue of its follow-up tasks
   * @param inheritsPriority whether follow-up tasks inherit the priority unless they have their own
   */
  public Continuation(TaskMessage ended, String itsQueue, Instant now, boolean inheritsPriority) {
    this.inheritsPriority = inheritsPriority;
    this.ended = ended;
    this.itsQueue = itsQueue;
    this.now = now;
  }

  /** The follow-up tasks after a success: the callbacks, and the next step of the chain. */
  public List<Sending> afterSuccess(@Nullable Object value) {
    List<@Nullable Object> leading = Arrays.asList(value);
    addAll(ended.canvas().callbacks(), leading, "callback");
    List<Signature> chain = ended.canvas().chain();
    if (!chain.isEmpty()) {
      int last = chain.size() - 1;
      add(chain.get(last), leading, chain.subList(0, last), "chain");
    }
    return sendings;
  }

  /** The replacement of the task: the first step, with all later steps in its message. */
  public List<Sending> inPlace(List<Signature> steps) {
    List<Signature> rest = new ArrayList<>(ended.canvas().chain());
    for (int i = steps.size() - 1; i > 0; i--) {
      rest.add(steps.get(i));
    }
    add(steps.get(0), List.of(), rest, "replacement");
    return sendings;
  }

  /** The follow-up tasks after a failure. */
  public List<Sending> afterFailure() {
    addAll(ended.canvas().errbacks(), List.of(ended.id()), "errback");
    return sendings;
  }

  /** The steps of the chain that will never run, the next step first. */
  public List<Step> neverRun() {
    List<Step> steps = new ArrayList<>(neverRun(ended.canvas().chain()));
    Collections.reverse(steps); // the chain has the next step last
    return steps;
  }

  private static List<Step> neverRun(List<Signature> signatures) {
    return signatures.stream()
        .flatMap(signature ->
            Stream.concat(neverRun(GroupMembers.chainOf(signature)).stream(), neverRun(signature)))
        .toList();
  }

  private static Stream<Step> neverRun(Signature signature) {
    return switch (signature.task()) {
      case Signature.GROUP, Signature.CHAIN -> neverRun(GroupMembers.of(signature)).stream();
      case Signature.CHORD ->
          Stream.concat(
              neverRun(GroupMembers.of(signature)).stream(),
              neverRun(List.of(GroupMembers.bodyOf(signature))).stream());
      default -> Stream.of(Step.of(signature));
    };
  }

  private void addAll(
      List<Signature> signatures, List<? extends @Nullable Object> leading, String place) {
    for (int i = 0; i < signatures.size(); i++) {
      add(signatures.get(i), leading, List.of(), place + '/' + i);
    }
  }

  /**
   * @param leading arguments that go before the signature's own
   * @param chain the steps after this signature, the next step last
   */
  private void add(
      Signature signature,
      List<? extends @Nullable Object> leading,
      List<Signature> chain,
      String place) {
    List<Signature> own = GroupMembers.chainOf(signature);
    if (!own.isEmpty()) {
      List<Signature> all = new ArrayList<>(chain);
      all.addAll(own);
      add(GroupMembers.withoutChain(signature), leading, all, place);
    } else if (signature.isChord()) {
      addChord(signature, GroupMembers.bodyOf(signature), leading, chain, place);
    } else if (signature.isGroup() && !chain.isEmpty()) { // the next step needs all results
      int last = chain.size() - 1;
      addChord(signature, chain.get(last), leading, chain.subList(0, last), place);
    } else if (signature.isGroup()) {
      addAll(GroupMembers.ofGroup(signature, id(place)), leading, place);
    } else if (signature.isChain()) {
      List<Signature> steps = GroupMembers.ofChain(signature);
      List<Signature> rest = new ArrayList<>(chain);
      for (int i = steps.size() - 1; i > 0; i--) {
        rest.add(steps.get(i));
      }
      add(steps.get(0), leading, rest, place + "/0");
    } else {
      addTask(signature, leading, chain, place);
    }
  }

  /**
   * Adds the tasks of a chord's header, and then the task that waits for their results. Only
   * Warren's workers know that task: see {@link Chords}.
   *
   * @param whole the chord, or a group
   * @param chain the steps after the callback
   */
  private void addChord(
      Signature whole,
      Signature callback,
      List<? extends @Nullable Object> leading,
      List<Signature> chain,
      String place) {
    String group = id(place + "/header");
    String queue = ChordMessage.queueOf(group);
    ChordHeader header = new ChordHeader(queue, group);
    Signature tasks = header.group(whole);
    if (header.parts().isEmpty()) {
      add(callback, List.of(List.of()), chain, place + "/body");
      return;
    }
    add(tasks, leading, List.of(), place + "/header");
    Step step = Step.of(callback);
    String id = step.id() == null ? id(place + "/body") : step.id();
    Map<String, @Nullable Object> options = new LinkedHashMap<>(callback.options());
    options.put("task_id", StringNode.valueOf(id));
    List<Signature> rest = new ArrayList<>(chain);
    rest.add(GroupMembers.with(callback, options));
    TaskMessage waiting =
        new ChordMessage(
                null,
                queue,
                header.parts(),
                now.plus(ChordMessage.CELERY_WAIT),
                header.listener(),
                header.shape())
            .write(id)
            .in(new Canvas(rootId(), ended.id(), null, null, List.of(), step.errbacks(), rest));
    send(itsQueue, waiting);
  }

  private String rootId() {
    String root = ended.canvas().rootId();
    return root == null ? ended.id() : root;
  }

  private void addTask(
      Signature signature,
      List<? extends @Nullable Object> leading,
      List<Signature> chain,
      String place) {
    Step step = Step.of(signature);
    List<@Nullable Object> args = new ArrayList<>();
    if (!signature.immutable()) {
      args.addAll(leading);
    }
    args.addAll(signature.args());
    TaskMessage task =
        TaskMessage.of(
                step.id() == null ? id(place) : step.id(),
                signature.task(),
                args,
                signature.kwargs())
            .notBefore(timestamp(step.eta(), step.countdown()))
            .expiringAt(timestamp(step.expires(), step.expiresIn()))
            .softlyLimitedTo(step.softTimeLimit())
            .limitedTo(step.timeLimit())
            .withPriority(
                step.priority() == null && inheritsPriority ? ended.priority() : step.priority())
            .withHeaders(step.headers())
            .in(
                new Canvas(
                    rootId(),
                    ended.id(),
                    step.group(),
                    step.groupIndex(),
                    step.callbacks(),
                    step.errbacks(),
                    chain,
                    step.chord()));
    if (step.replyTo() != null && !step.ignoreResult()) {
      task = task.replyingTo(step.replyTo());
    }
    send(step.queue() == null ? itsQueue : step.queue(), task);
  }

  /** Adds a task, which continues the trace of the ended one. */
  private void send(String queue, TaskMessage task) {
    sendings.add(
        new Sending(queue, task.withHeaders(TraceHeaders.follow(task.headers(), ended.headers()))));
  }

  private String id(String place) {
    String seed = ended.id() + '/' + place;
    return UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private @Nullable Instant timestamp(@Nullable Instant timestamp, @Nullable Duration fromNow) {
    return fromNow == null ? timestamp : now.plus(fromNow);
  }
}
