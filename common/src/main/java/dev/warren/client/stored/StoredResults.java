package dev.warren.client.stored;

import dev.warren.ResultStream;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.time.Deadline;
import dev.warren.wire.MapVerb;
import dev.warren.wire.TaskError;
import dev.warren.wire.codec.ValueReader;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;

/** The results of a stored map. It holds one page, and asks for the next when that is read. */
@NullMarked
final class StoredResults<R> implements ResultStream<R> {
  private static final Duration FOREVER = ChronoUnit.CENTURIES.getDuration();

  private final ClientMaps maps;
  private final String id;
  private final JavaType type;
  private final Deque<JsonNode> page = new ArrayDeque<>();
  private long index; // of the next item
  private boolean isLastPage;
  private volatile boolean isClosed; // written by any thread

  StoredResults(ClientMaps maps, String id, JavaType type, long from) {
    this.maps = maps;
    this.id = id;
    this.type = type;
    this.index = from;
  }

  /** Returns false if the time has passed before an item or the end was known. */
  private boolean await(Duration timeout) throws InterruptedException {
    Deadline end = Deadline.in(timeout);
    for (int looks = 0; page.isEmpty() && !isLastPage && !isClosed; looks++) {
      if (looks > 0 && end.hasPassed()) {
        return false;
      }
      if (looks > 0) {
        TimeUnit.NANOSECONDS.sleep(
            Math.min(end.left().toNanos(), ClientMaps.BETWEEN_LOOKS.after(looks).toNanos()));
      }
      JsonNode answer =
          maps.ask(MapVerb.RESULTS, id, Map.of("from", Math.min(index, Integer.MAX_VALUE)));
      answer.path("outcomes").forEach(page::add);
      isLastPage = answer.path("last").asBoolean();
    }
    return true;
  }

  @Override
  public boolean hasNext() {
    try {
      return await(FOREVER) && !page.isEmpty() && !isClosed;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  @Override
  public @Nullable R next() {
    try {
      await(FOREVER);
      return take();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WarrenException("interrupted while waiting for " + item(), e);
    }
  }

  @Override
  public @Nullable R next(Duration timeout) throws TimeoutException, InterruptedException {
    if (!await(timeout)) {
      throw new TimeoutException("%s has no result within %s".formatted(item(), timeout));
    }
    return take();
  }

  @SuppressWarnings("unchecked") // the type is that of the map's task
  private @Nullable R take() {
    if (page.isEmpty() || isClosed) {
      throw new NoSuchElementException("map %s has no more results".formatted(id));
    }
    JsonNode outcome = page.remove();
    try {
      if (outcome.has("e")) {
        JsonNode error = outcome.get("e");
        if (error.path("type").asString("").equals(TaskError.REVOKED)) {
          throw new TaskRevokedException(item(), error.path("message").asString(""));
        }
        throw new TaskFailedException(
            item(),
            error.path("type").asString(""),
            error.path("message").asString(""),
            error.path("trace").stringValue(null));
      }
      JsonNode value = outcome.path("v");
      return value.isNull() ? null : (R) maps.warren().results().bind(value, type);
    } catch (ValueReader.MisfitException e) {
      throw new EncodingException(
          "the result of %s is no %s: %s".formatted(item(), type.toCanonical(), e.getMessage()), e);
    } finally {
      index++;
    }
  }

  private String item() {
    return id + "[" + index + "]";
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
