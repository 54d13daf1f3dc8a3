package dev.warren.worker.outcome;

import dev.warren.wire.LogLine;
import dev.warren.wire.TaskError;
import dev.warren.wire.TurnNote;
import dev.warren.wire.step.EndNote;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Why an attempt has not succeeded, and what its store has to know about it.
 *
 * @param finished for a stored chunk: the values of the items before the failing one; else null
 * @param end what the failure means beyond its error, or null
 * @param turn what it tells the admission, or null
 * @param log what the attempt has logged; empty if the caller does not get it
 */
public record Failure(
    TaskError error,
    @Nullable List<?> finished,
    @Nullable EndNote end,
    @Nullable TurnNote turn,
    List<LogLine> log) {

  public Failure(TaskError error) {
    this(error, null, null, null, List.of());
  }

  public Failure(String type, String message) {
    this(new TaskError(type, message, null));
  }

  /** Reads a failure whose {@link #details} have travelled as JSON. */
  public static Failure read(TaskError error, @Nullable Object details) {
    TurnNote turn = details instanceof JsonNode note ? TurnNote.read(note.toString()) : null;
    return new Failure(error, null, EndNote.in(details), turn, List.of());
  }

  /** Returns what a reply carries in the place of a result. */
  public @Nullable Object details() {
    Object note = turn == null ? null : turn.json();
    return end != null ? end.beside(note) : finished != null ? finished : note;
  }

  Failure with(TaskError other) {
    return new Failure(other, finished, end, turn, log);
  }

  Failure with(@Nullable EndNote meaning, @Nullable TurnNote note) {
    return new Failure(error, finished, meaning, note, log);
  }

  public Failure withFinished(@Nullable List<?> values) {
    return new Failure(error, values, end, turn, log);
  }

  Failure withLog(List<LogLine> lines) {
    return new Failure(error, finished, end, turn, lines);
  }
}
