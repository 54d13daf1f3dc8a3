package dev.warren.wire;

import dev.warren.wire.codec.PackedValues;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.POJONode;

/**
 * The items of a chunk, as a run reads them. Within a process and its children they are packed, and
 * this record is the only argument of the chunk's message.
 *
 * @param task the task to call with each item
 * @param values the items. With {@code star}, each is a count and so many arguments
 * @param ids one for each item, if these are single calls that only travel together; else empty
 */
public record ChunkItems(
    String task, boolean star, int size, PackedValues values, List<String> ids) {

  /** Returns the items in a message; null unless they are packed. */
  public static @Nullable ChunkItems in(TaskMessage message) {
    return message.args().size() == 1
            && ChunkMessage.is(message.task())
            && message.args().get(0) instanceof POJONode node
            && node.getPojo() instanceof ChunkItems items
        ? items
        : null;
  }

  /** Returns a message with these items in place of its own arguments. */
  public TaskMessage asArgumentOf(TaskMessage message) {
    return message.calling(ChunkMessage.name(star), List.of(new POJONode(this)), Map.of());
  }

  /** Returns a message with these items as Celery's workers read them. */
  TaskMessage unpackedIn(TaskMessage message) {
    Supplier<List<JsonNode>> next = reader();
    List<?> items = star ? Stream.generate(next).limit(size).toList() : values.unparsed();
    TaskMessage chunk = ChunkMessage.ofMany(message.id(), task, items, star);
    return message.calling(chunk.task(), chunk.args(), chunk.kwargs());
  }

  /** Returns whether the items are single calls. */
  public boolean areCalls() {
    return !ids.isEmpty();
  }

  /** Returns a reader that gives the arguments of the next item with each call. */
  public Supplier<List<JsonNode>> reader() {
    Iterator<JsonNode> next = values.iterator();
    if (!star) {
      return () -> List.of(next.next());
    }
    return () -> {
      JsonNode[] arguments = new JsonNode[next.next().intValue()];
      Arrays.setAll(arguments, index -> next.next());
      return Arrays.asList(arguments);
    };
  }
}
