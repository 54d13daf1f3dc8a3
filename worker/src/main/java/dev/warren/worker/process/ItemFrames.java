package dev.warren.worker.process;

import dev.warren.wire.ChunkItems;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.PackedValues;
import dev.warren.worker.execute.DeliveryInfo;
import dev.warren.worker.outcome.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes chunks whose items are packed, without the cost of a message. Thread-safe. */
final class ItemFrames {
  private final FieldFrames frames;

  ItemFrames(WireFormat wire) {
    this.frames = new FieldFrames(wire);
  }

  Frame run(TaskMessage chunk, ChunkItems items) {
    List<@Nullable Object> fields = new ArrayList<>(10 + items.ids().size());
    Collections.addAll(
        fields,
        chunk.id(),
        items.task(),
        items.star() ? 1 : 0,
        items.size(),
        chunk.replyTo(),
        DeliveryInfo.queue(chunk),
        FieldFrames.nanos(chunk.softTimeLimit()),
        FieldFrames.nanos(chunk.timeLimit()),
        chunk.headers().isEmpty() ? null : chunk.headers());
    fields.addAll(items.ids());
    return frames.of(Frame.Type.ITEMS, fields, items.values());
  }

  TaskMessage chunk(Frame run) {
    FieldFrames.Fields fields = frames.read(run);
    String id = fields.text();
    String task = fields.text();
    boolean star = fields.count() == 1;
    int size = fields.count();
    TaskMessage chunk =
        TaskMessage.of(id, task, List.of(), Map.of())
            .replyingTo(fields.text())
            .deliveredAs(DeliveryInfo.of(fields.text()))
            .softlyLimitedTo(fields.duration())
            .limitedTo(fields.duration())
            .withHeaders(fields.headers());
    return new ChunkItems(task, star, size, fields.values(), fields.rest()).asArgumentOf(chunk);
  }

  /**
   * Encodes the end of a chunk's run that has met no failure.
   *
   * @param last the value that did not fit the log, or null
   */
  Frame done(@Nullable PackedValues last) {
    return last == null
        ? Frame.of(Frame.Type.ITEMS_DONE)
        : frames.of(Frame.Type.ITEMS_DONE, List.of(), last);
  }

  Outcome outcome(Frame done) {
    PackedValues last = done.content().length == 0 ? null : frames.read(done).values();
    return Outcome.succeeded(last);
  }
}
