package dev.warren.it.model;

import dev.warren.TaskId;
import dev.warren.WarrenException.NoSuchTaskException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.it.model.Program.Door;
import dev.warren.it.model.Program.Kind;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * What a line does with a call. An operation may wait a moment, to reach a state that is worth a
 * test. It goes on if that state does not come, and no rule assumes that it came.
 */
enum Operation {
  CALL {
    @Override
    void perform(Trial trial, Call call, Door door) {
      trial.enqueue(call, call.build());
    }
  },

  /** The same call by the same door: over REST the same bytes, and in Java made anew. */
  REPEAT {
    @Override
    void perform(Trial trial, Call call, Door door) {
      Call again = trial.newCall(call.line, null);
      boolean isVerbatim = call.line.door() == Door.REST && call.sent != null;
      trial.enqueue(again, isVerbatim ? Objects.requireNonNull(call.sent) : again.build());
    }
  },

  FIND {
    @Override
    void perform(Trial trial, Call call, Door door) {
      if (door == Door.REST) {
        trial.get(call.path());
      } else if (trial.patiently(() -> trial.site.tasks.find(call.id())).isEmpty()) {
        throw new NoSuchTaskException(call.id().toString());
      }
    }
  },

  /** Lets all calls so far go on, and waits for the end of this one. */
  RESULT {
    @Override
    void perform(Trial trial, Call call, Door door) throws InterruptedException {
      trial.release();
      if (door == Door.REST
          ? Trial.isFinished(trial.get(call.path() + "?wait=" + MOMENT.toMillis() + "ms"))
          : trial.outcome(call, MOMENT) != null) {
        call.close();
      }
    }
  },

  CANCEL {
    @Override
    void perform(Trial trial, Call call, Door door) {
      call.isCancelled = true;
      try {
        trial.patiently(() ->
            door == Door.REST
                ? trial.post(call.path() + "/cancel", Map.of())
                : trial.site.tasks.cancel(call.id()));
      } catch (TaskRefusedException finished) {
        // If it has not finished, the rules see that it goes on holding its key.
      }
      call.close();
    }
  },

  /** Cancels a task once the store knows that it runs. */
  INTERRUPT {
    @Override
    void perform(Trial trial, Call call, Door door) throws InterruptedException {
      trial.sync();
      Trial.poll(
          MOMENT,
          () -> {
            JsonNode view = trial.get(call.path());
            return view.hasNonNull("startedAt") || Trial.isFinished(view);
          });
      CANCEL.perform(trial, call, door);
    }
  },

  SIGNAL {
    @Override
    void perform(Trial trial, Call call, Door door) {
      if (call.line.kind() != Kind.DURABLE) {
        return;
      }
      try {
        trial.patiently(() -> {
          if (door == Door.REST) {
            return trial.post(call.path() + "/signals/go", 1);
          }
          trial.site.tasks.signal(call.id(), ModelTasks.GO, 1);
          return true;
        });
      } catch (TaskRefusedException finished) {
        // If it has not finished, the rules see that it never does.
      }
      call.isSignalled = true;
    }
  },

  RESUME {
    @Override
    void perform(Trial trial, Call call, Door door) throws InterruptedException {
      repair(trial, call, door, "/resume", () -> trial.site.tasks.resume(call.id()));
    }
  },

  FAIL {
    @Override
    void perform(Trial trial, Call call, Door door) throws InterruptedException {
      call.isFailedByHand = true;
      repair(trial, call, door, "/fail", () -> trial.site.tasks.fail(call.id(), true));
    }
  },

  RETRY {
    @Override
    void perform(Trial trial, Call call, Door door) throws InterruptedException {
      RESULT.perform(trial, call, door);
      Call retry = trial.newCall(call.line, call);
      retry.sent = call.sent;
      call.touch();
      try {
        retry.id =
            door == Door.REST
                ? Trial.id(trial.post(call.path() + "/retry", Map.of()))
                : trial.site.tasks.retry(call.id());
        trial.accepted(retry);
        if (trial.site.tasks.retryUnlessRetried(call.id()).isPresent()) {
          trial.broken("a task that has run again is left alone", "%s", call);
        }
      } catch (TaskRefusedException e) {
        if (call.closedBy != Call.NEVER
            && !trial.isCancelling()
            && !call.has(Option.UNIQUE)
            && !call.has(Option.UNIQUE_UNTIL_STARTED)) {
          trial.broken("a finished task can be retried", "%s: %s", call, e.getMessage());
        }
      }
    }
  },

  DELETE {
    @Override
    void perform(Trial trial, Call call, Door door) throws InterruptedException {
      trial.sync();
      RESULT.perform(trial, call, Door.REST);
      JsonNode view = trial.get(call.path());
      if (!Trial.isFinished(view)) {
        return;
      }
      TaskId<Long> id = Trial.id(view);
      Life life = trial.endLife(id);
      String filter = "state:finished id:" + id;
      JsonNode dry =
          trial.post("/api/v1/bulk", Map.of("action", "delete", "filter", filter, "dryRun", true));
      JsonNode order =
          trial.post(
              "/api/v1/bulk",
              Map.of("action", "delete", "filter", filter, "token", dry.path("token")));
      String path = "/api/v1/bulk/" + order.path("id").asString();
      trial.await("the deletion", () -> trial.get(path).hasNonNull("endedAt"));
      for (Call gone : life.calls()) {
        if (trial.site.rest.get(gone.path()).status() == 200) {
          trial.broken("a deleted task is unknown", "%s is found", gone);
        }
      }
    }
  },

  /** Stores a map whose items take turns with the call, if that has a key. */
  MAP {
    @Override
    void perform(Trial trial, Call call, Door door) {
      trial.map(call.buildForMap());
    }
  },

  /** Lets time pass: half of a debounce, and all of a delay or a time limit. */
  PAUSE {
    @Override
    void perform(Trial trial, Call call, Door door) throws InterruptedException {
      Thread.sleep(120);
    }
  };

  private static final Duration MOMENT = Duration.ofMillis(1_500);

  abstract void perform(Trial trial, Call call, Door door) throws InterruptedException;

  private static void repair(
      Trial trial, Call call, Door door, String route, Supplier<Boolean> inJava)
      throws InterruptedException {
    if (call.line.kind() == Kind.DURABLE && call.has(Option.BUG)) {
      trial.sync();
      trial.release();
      Trial.poll(MOMENT, () -> Trial.isHeld(trial.get(call.path())));
    }
    try {
      trial.patiently(
          () -> door == Door.REST ? trial.post(call.path() + route, Map.of()) : inJava.get());
    } catch (TaskRefusedException notHeld) {
      // If it is held, the end of the program resumes it.
    }
  }
}
