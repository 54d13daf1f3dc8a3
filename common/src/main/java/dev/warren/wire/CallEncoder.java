package dev.warren.wire;

import dev.warren.PayloadCodec.Owner;
import dev.warren.wire.celery.Canvas;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.Timestamps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the arguments in one new message, each by itself. What a worker reads to route the
 * message, to split a chunk or to continue a chain stays as it is. Not thread-safe.
 */
public final class CallEncoder {

  private static final String ETA = "eta";

  private final Payloads payloads;
  private Owner owner; // its due time moves on with the steps of a chain

  private CallEncoder(Payloads payloads, Owner owner) {
    this.payloads = payloads;
    this.owner = owner;
  }

  /**
   * Returns a task with encoded arguments, also in the tasks that follow it.
   *
   * @throws dev.warren.WarrenException.EncodingException as {@link Payloads#encode}
   */
  public static TaskMessage encode(TaskMessage task, Payloads payloads, boolean isStored) {
    return payloads.hasCodecs()
        ? new CallEncoder(payloads, new Owner(task.id(), isStored, isStored ? null : task.eta()))
            .message(task)
        : task;
  }

  /** As above, for the tasks that replace a running one, in the order in which they run. */
  public static List<Signature> encode(List<Signature> steps, Payloads payloads, String taskId) {
    CallEncoder encoder = new CallEncoder(payloads, new Owner(taskId, false, null));
    steps.forEach(encoder::waitFor);
    encoder.addCountdowns(steps);
    return encoder.signatures(steps);
  }

  private TaskMessage message(TaskMessage task) {
    Canvas canvas = task.canvas();
    canvas.chain().forEach(this::waitFor); // the next step is the last one there
    addCountdowns(canvas.chain());
    return task.calling(
            task.task(), args(task.task(), task.args()), kwargs(task.task(), task.kwargs()))
        .in(
            new Canvas(
                canvas.rootId(),
                canvas.parentId(),
                canvas.group(),
                canvas.groupIndex(),
                signatures(canvas.callbacks()),
                signatures(canvas.errbacks()),
                signatures(canvas.chain()),
                canvas.chord() == null ? null : signature(canvas.chord())));
  }

  private void waitFor(Signature step) {
    if (step.options().get(ETA) instanceof String text) {
      Instant eta = Timestamps.parse(text);
      if (owner.due() == null || eta.isAfter(owner.due())) {
        owner = new Owner(owner.taskId(), owner.isStored(), eta);
      }
    }
  }

  /** Keeps the values for the countdowns of all steps, which pass one after the other. */
  private void addCountdowns(List<Signature> steps) {
    for (Signature step : steps) {
      if (step.options().get("countdown") instanceof Double seconds) {
        Instant from = Objects.requireNonNullElseGet(owner.due(), Instant::now);
        owner = new Owner(owner.taskId(), owner.isStored(), from.plusSeconds(seconds.longValue()));
      }
    }
  }

  private List<Signature> signatures(List<Signature> signatures) {
    return signatures.stream().map(this::signature).toList();
  }

  private Signature signature(Signature plain) {
    waitFor(plain);
    Map<String, @Nullable Object> options = new LinkedHashMap<>();
    plain.options().forEach((name, value) -> options.put(name, signaturesIn(value)));
    return new Signature(
        plain.task(),
        args(plain.task(), plain.args()),
        kwargs(plain.task(), plain.kwargs()),
        options,
        plain.subtask_type(),
        plain.immutable());
  }

  private @Nullable Object signaturesIn(@Nullable Object value) {
    if (value instanceof List<?> list) {
      return list.stream().<@Nullable Object>map(this::signaturesIn).toList();
    }
    return value instanceof Signature plain ? signature(plain) : value;
  }

  private List<? extends @Nullable Object> args(
      String task, List<? extends @Nullable Object> args) {
    if (!ChunkMessage.is(task)) {
      return values(args);
    }
    List<@Nullable Object> encoded = new ArrayList<>(args);
    if (args.size() > 1) {
      encoded.set(1, items(task, args.get(1)));
    }
    return encoded;
  }

  private Map<String, @Nullable Object> kwargs(
      String task, Map<String, ? extends @Nullable Object> kwargs) {
    boolean isBuiltIn = task.startsWith("celery.") || ChordMessage.isOne(task);
    Map<String, @Nullable Object> encoded = new LinkedHashMap<>();
    kwargs.forEach((name, value) -> {
      if (ChunkMessage.is(task) && name.equals("it")) {
        encoded.put(name, items(task, value));
      } else {
        encoded.put(name, isBuiltIn ? signaturesIn(value) : payloads.encode(value, owner));
      }
    });
    return encoded;
  }

  /** Anything but a list is encoded whole. The worker refuses it, as it would without a codec. */
  private @Nullable Object items(String task, @Nullable Object items) {
    if (!(items instanceof Iterable<?> all)) {
      return payloads.encode(items, owner);
    }
    if (task.equals("celery.map")) {
      return values(all);
    }
    List<@Nullable Object> rows = new ArrayList<>();
    all.forEach(row -> rows.add(items("celery.map", row)));
    return rows;
  }

  private List<@Nullable Object> values(Iterable<?> plain) {
    List<@Nullable Object> encoded = new ArrayList<>();
    plain.forEach(value -> encoded.add(payloads.encode(value, owner)));
    return encoded;
  }
}
