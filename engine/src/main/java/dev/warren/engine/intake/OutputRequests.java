package dev.warren.engine.intake;

import dev.warren.TaskStream;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.output.Outputs;
import dev.warren.engine.result.OutputWatch;
import dev.warren.engine.result.Watch;
import dev.warren.time.Deadline;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.step.OutputPage;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.RawValue;

/**
 * Answers the readers of values and streams. A request that finds nothing waits for a change,
 * without a thread. Thread-safe.
 */
record OutputRequests(
    Outputs outputs, OutputWatch watch, Answers answers, ExecutorService blockingExecutor) {
  private static final Logger log = LoggerFactory.getLogger(OutputRequests.class);

  /** Answers now or later. Returns false if no task has the id. Blocks only to find that out. */
  boolean answer(Recipient to, UUID id, JsonNode request) {
    String name = request.path(request.has("stream") ? "stream" : "value").asString("");
    long after = request.path("after").asLong(0);
    if (!TaskStream.isName(name)) {
      throw new IllegalArgumentException("a reader needs the name of a value or a stream");
    }
    Outputs.State state = outputs.state(id).orElse(null);
    if (state != null) {
      Function<Outputs.State, OutputPage> read =
          request.has("stream")
              ? now -> outputs.stream(now, name, after)
              : now -> outputs.value(now, name);
      Duration wait =
          Duration.ofMillis(
              Math.min(request.path("wait").asLong(0), IntakeFormat.WATCH_FOR.toMillis()));
      new Reader(to, read, after, Deadline.in(wait)).look(state);
    }
    return state != null;
  }

  /** One request. It has one look or one registration at a time. */
  private final class Reader {
    private final Recipient to;
    private final Function<Outputs.State, OutputPage> read;
    private final long after;
    private final Deadline end;

    Reader(Recipient to, Function<Outputs.State, OutputPage> read, long after, Deadline end) {
      this.to = to;
      this.read = read;
      this.after = after;
      this.end = end;
    }

    /** Reads on another thread, so that no step waits for a reader. */
    void look(Outputs.State state) {
      try {
        blockingExecutor.execute(() -> readOrWait(state));
      } catch (RejectedExecutionException e) {
        answers.fail(
            to, ClientRequests.UNAVAILABLE, "the engine is overloaded, or stops; try again later");
      }
    }

    private void readOrWait(Outputs.State state) {
      try {
        OutputPage page = read.apply(state);
        if (page.isLast() || !page.entries().isEmpty() || page.next() > after || end.hasPassed()) {
          send(page);
        } else {
          awaitChange(state, page);
        }
      } catch (Outputs.RemovedException e) {
        answers.fail(to, IntakeFormat.REFUSED, Outputs.REMOVED);
      } catch (StoreUnavailableException | Watch.TooManyWaitersException e) {
        answers.fail(to, ClientRequests.UNAVAILABLE, String.valueOf(e.getMessage()));
      } catch (RuntimeException e) {
        log.error("Failed to read the output of task {}", state.task(), e);
        answers.fail(to, ClientRequests.UNAVAILABLE, "the engine has failed; see its log");
      }
    }

    private void awaitChange(Outputs.State seen, OutputPage empty) {
      CompletableFuture<Outputs.@Nullable State> change = new CompletableFuture<>();
      Watch<Outputs.State>.Registration registration =
          watch.register(
              seen.task(),
              end.left(),
              new Watch.Listener<>() {
                @Override
                public void onChange(Outputs.State now, boolean isLast) {
                  if (isLast || now.changes() > seen.changes()) {
                    change.complete(now);
                  }
                }

                @Override
                public void onEnd() {
                  change.complete(null);
                }
              });
      var _ =
          change.thenAccept(now -> {
            registration.cancel();
            if (now == null) {
              send(empty);
            } else {
              look(now);
            }
          });
      outputs.states(List.of(seen.task())).forEach(registration::offer);
    }

    private void send(OutputPage page) {
      answers.answer(to, new RawValue(JsonMapper.shared().writeValueAsString(page)));
    }
  }
}
