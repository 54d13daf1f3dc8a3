package dev.warren.worker.job;

import dev.warren.wire.TurnRule;
import dev.warren.worker.outcome.Outcome;
import java.time.Duration;

/** What a slot does with a job. */
sealed interface AdmissionDecision {

  record Run() implements AdmissionDecision {}

  /** A cancelled durable task runs only to record its undo calls. */
  record Undo() implements AdmissionDecision {}

  /** The task stands for a chord's callback, which needs its results first. */
  record Chord() implements AdmissionDecision {}

  /** The task does not run. */
  record End(Outcome outcome) implements AdmissionDecision {}

  record Defer(Duration pause) implements AdmissionDecision {}

  record LostTooOften() implements AdmissionDecision {}

  /** The task lacks limits that its code declares, and that only an engine keeps. */
  record NeedsLimits(TurnRule rule) implements AdmissionDecision {}
}
