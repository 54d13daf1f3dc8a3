package dev.warren.worker.job;

import dev.warren.wire.TurnRule;
import dev.warren.worker.outcome.Outcome;
import java.time.Duration;

/** What a slot does with a job. */
sealed interface Admission {

  record Run() implements Admission {}

  /** A cancelled durable task runs only to record its undo calls. */
  record Undo() implements Admission {}

  /** The task stands for a chord's callback, which needs its results first. */
  record Chord() implements Admission {}

  /** The task does not run. */
  record End(Outcome outcome) implements Admission {}

  record Defer(Duration pause) implements Admission {}

  record LostTooOften() implements Admission {}

  /** The task lacks limits that its code declares, and that only an engine keeps. */
  record NeedsLimits(TurnRule rule) implements Admission {}
}
