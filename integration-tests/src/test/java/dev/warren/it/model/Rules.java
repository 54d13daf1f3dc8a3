package dev.warren.it.model;

import dev.warren.it.model.Journal.Run;
import dev.warren.it.model.Program.Kind;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the docs promise of the tasks of a program that has ended. No rule depends on speed. */
final class Rules {
  private final Trial trial;

  Rules(Trial trial) {
    this.trial = trial;
  }

  void judge(List<Life> lives, List<Run> runs) {
    for (Life life : lives) {
      endsWithAReason(life);
      runsItsOwnCall(life);
      takesOnlyItsDuplicates(life);
      hasItsEffectOnce(life);
      saysWhatItsLastRunSaid(life);
    }
    for (int i = 0; i < lives.size(); i++) {
      for (Life later : lives.subList(i + 1, lives.size())) {
        takeTurns(lives.get(i), later);
        areUnique(lives.get(i), later);
      }
    }
    for (Run run : runs) {
      if (lives.stream().noneMatch(life -> life.newest().line.number() == run.number())) {
        trial.broken("only an accepted call runs", "#%d has run", run.number());
      }
    }
  }

  private void endsWithAReason(Life life) {
    boolean hasReason =
        switch (life.state()) {
          case "SUCCEEDED" -> true;
          case "REVOKED" -> life.isCancelled();
          case "EXPIRED" -> life.retryOf() == null && life.newest().has(Option.EXPIRY);
          case "FAILED" ->
              life.has(Option.TIME_LIMIT)
                  || (life.has(Option.BUG)
                      && life.calls().stream().anyMatch(call -> call.isFailedByHand))
                  || (life.newest().has(Option.FLAKY)
                      && (!life.has(Option.RETRIES) || life.isCancelled()));
          default -> false;
        };
    if (!hasReason) {
      trial.broken(
          "a task is not " + life.state() + " without a reason",
          "%s: %s",
          life,
          life.view().path("error").path("message"));
    }
    if (life.has(Option.TOMORROW) && life.retryOf() == null && !life.runs().isEmpty()) {
      trial.broken("a task waits until it is due", "%s has run", life);
    }
  }

  private void runsItsOwnCall(Life life) {
    Call call = life.newest();
    String label = life.view().at("/options/labels/" + Journal.CALLER).asString(null);
    if (!Objects.equals(label, call.has(Option.LABEL) ? call.caller() : null)) {
      trial.broken("labels stay with their arguments", "%s has the label %s", life, label);
    }
    for (Run run : life.runs()) {
      if (run.number() != call.line.number()) {
        trial.broken("a task has the right arguments", "%s ran as #%d", life, run.number());
      } else if (!Objects.equals(run.caller(), call.has(Option.HEADER) ? call.caller() : null)) {
        trial.broken("headers stay with their arguments", "%s ran with %s", life, run.caller());
      }
      if (life.has(Option.TIME_LIMIT) && !run.hasTimeLimit()) {
        trial.broken("a time limit is applied or refused", "%s ran without", life);
      }
    }
    if (life.is("SUCCEEDED") && life.source(life.view().path("result").asLong(-1)) == null) {
      trial.broken("a result comes from a run of its task", "%s has another's", life);
    }
  }

  private void takesOnlyItsDuplicates(Life life) {
    Option rule = keyRule(life.first());
    for (Call call : life.calls().subList(1, life.calls().size())) {
      if (rule == null || rule != keyRule(call) || call.line.kind() != life.first().line.kind()) {
        trial.broken("only a duplicate leads to another task", "%s", life);
      } else if (life.earliest(one -> one.closedBy) < call.madeAt) {
        trial.broken("a finished or cancelled task holds no key", "%s took %s", life, call);
      } else if (rule != Option.UNIQUE
          && life.runs().stream().anyMatch(run -> run.begin() < call.madeAt)) {
        trial.broken("a call after the start gets its own run", "%s took %s", life, call);
      }
    }
  }

  /** Of the two ways to be unique, the later option replaces the earlier. */
  private static @Nullable Option keyRule(Call call) {
    return Stream.of(Option.DEBOUNCE, Option.UNIQUE_UNTIL_STARTED, Option.UNIQUE)
        .filter(call::has)
        .findFirst()
        .orElse(null);
  }

  /** The member of a workflow has its own stream, and a step that a retry keeps says nothing. */
  private void saysWhatItsLastRunSaid(Life life) {
    long result = life.view().path("result").asLong(-1);
    boolean speaks =
        life.has(Option.STREAM)
            && life.first().line.kind() != Kind.WORKFLOW
            && life.runs().stream().anyMatch(run -> run.begin() == result);
    if (life.is("SUCCEEDED") && !life.said().equals(speaks ? List.of(0L, result) : List.of())) {
      trial.broken(
          "a stream is that of the run that has succeeded", "%s has %s", life, life.said());
    }
  }

  private void hasItsEffectOnce(Life life) {
    if (life.first().line.kind() == Kind.ONCE) {
      long effects = life.runs().stream().filter(trial.site.worker::hasCommitted).count();

      if (effects != (life.is("SUCCEEDED") ? 1 : 0)) {
        trial.broken(
            "state and effect agree", "%s is %s with %d effects", life, life.state(), effects);
      }
    }
  }

  private void takeTurns(Life earlier, Life later) {
    if (!earlier.first().key().equals(later.first().key())) {
      return;
    }
    boolean areOrdered = earlier.isOrdered() && later.isOrdered();
    boolean shareALimit = earlier.has(Option.LIMIT) && later.has(Option.LIMIT);
    // A task with a delay takes its place when it is due.
    boolean hasItsPlace =
        areOrdered
            && earlier.retryOf() == null
            && later.retryOf() == null
            && Stream.of(Option.DELAY, Option.TOMORROW, Option.DEBOUNCE).noneMatch(earlier::has);
    for (Run second : later.runs()) {
      if (hasItsPlace
          && earlier.has(Option.STRICT)
          && earlier.is("FAILED")
          && second.begin() < earlier.earliest(call -> call.untouchedUntil)) {
        trial.broken("a failure stops a strict key", "%s ran behind %s", later, earlier);
      }
      for (Run first : earlier.runs()) {
        boolean isAfter = first.end() < second.begin();
        boolean isBefore = second.end() < first.begin();
        if (earlier.mayOutliveItsTurn() || later.mayOutliveItsTurn()) {
          continue;
        }
        if ((areOrdered || shareALimit) && !isAfter && !isBefore) {
          trial.broken("one task of a key runs at a time", "%s and %s", earlier, later);
        } else if (hasItsPlace && isBefore) {
          trial.broken("tasks run in the order of their calls", "%s ran before %s", later, earlier);
        }
      }
    }
  }

  private static boolean endsAfter(Life life, long time) {
    Run last = life.source(life.view().path("result").asLong(-1));
    return last != null && last.end() > time;
  }

  private void areUnique(Life earlier, Life later) {
    long bothStoredBy = Math.max(earlier.calls().get(0).storedBy, later.calls().get(0).storedBy);
    if (earlier.first().line.kind() == later.first().line.kind()
        && earlier.first().uniqueKey().equals(later.first().uniqueKey())
        && Stream.of(earlier, later)
            .allMatch(life ->
                keyRule(life.first()) == Option.UNIQUE
                    && !life.isCancelled()
                    && endsAfter(life, bothStoredBy))) {
      trial.broken("a unique key has one task at a time", "%s and %s", earlier, later);
    }
  }
}
