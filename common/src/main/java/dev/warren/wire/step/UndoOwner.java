package dev.warren.wire.step;

import dev.warren.schedule.Hash;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The step in whose code an undo call was made. The record of the call has it in the place of a
 * child, which engines of all releases copy into a retry.
 *
 * @param step the hash of the step's name
 * @param scope tells a task from its retry, in which that step has another idempotency key
 */
@NullMarked
public record UndoOwner(long step, long scope) {
  /** Marks a call that a retry has got without its step. It stays until the code makes it again. */
  public static final UndoOwner ORPHAN = new UndoOwner(0, 0);

  /** Marks a call outside any step, which tells it from one of an earlier release. */
  public static final UndoOwner OUTSIDE = new UndoOwner(0, 1);

  public static UndoOwner of(String step, UUID scope) {
    return new UndoOwner(hash(step), scope.getLeastSignificantBits());
  }

  /** Returns null for any other record, and for a call outside steps or of an earlier release. */
  public static @Nullable UndoOwner of(StepRecord record) {
    UUID mark = record.kind() == StepRecord.Kind.UNDO ? record.child() : null;
    UndoOwner owner =
        mark == null
            ? null
            : new UndoOwner(mark.getMostSignificantBits(), mark.getLeastSignificantBits());
    return OUTSIDE.equals(owner) ? null : owner;
  }

  public static long hash(String step) {
    return Hash.uuid(new UUID(0, 0), step).getMostSignificantBits();
  }

  /** Returns an undo call with this owner. */
  public StepRecord mark(StepRecord undo) {
    return undo.withMarker(new UUID(step, scope));
  }
}
