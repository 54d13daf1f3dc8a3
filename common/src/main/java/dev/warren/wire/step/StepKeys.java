package dev.warren.wire.step;

import dev.warren.schedule.Hash;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * The scopes from which the steps of a retry derive their idempotency keys. A step keeps the key
 * that it had in the earlier task, because it may have been cut off after its effect. Stores keep
 * this record as JSON.
 *
 * @param first the scope of the first task
 * @param renewed the scopes of the steps that are meant to have their effect again, by the {@link
 *     #hash} of their names
 * @param inDoubt the steps that have kept their keys although undo calls outside steps have run
 */
@NullMarked
public record StepKeys(UUID first, Map<Long, UUID> renewed, Set<Long> inDoubt) {
  /** Each read of a task's row includes this record. */
  public static final int MAX_RENEWED = 500;

  public StepKeys {
    renewed = Map.copyOf(Objects.requireNonNullElse(renewed, Map.of()));
    inDoubt = Set.copyOf(Objects.requireNonNullElse(inDoubt, Set.of()));
  }

  /** Gives some steps new keys; all steps, if these would be more than {@link #MAX_RENEWED}. */
  public StepKeys renew(Collection<Long> steps, UUID scope) {
    Map<Long, UUID> all = new TreeMap<>(renewed);
    steps.forEach(step -> all.put(step, scope));
    return all.size() > MAX_RENEWED
        ? new StepKeys(scope, Map.of(), Set.of())
        : new StepKeys(first, all, inDoubt).settle(steps);
  }

  /** Notes that an undo call may have reversed these steps. */
  public StepKeys doubt(Collection<Long> steps) {
    Set<Long> all = new HashSet<>(inDoubt);
    all.addAll(steps);
    return new StepKeys(first, renewed, all);
  }

  /** Notes that the keys of these steps are right. */
  public StepKeys settle(Collection<Long> steps) {
    Set<Long> left = new HashSet<>(inDoubt);
    steps.forEach(left::remove);
    return new StepKeys(first, renewed, left);
  }

  /** Returns whether a step is in doubt, given its name and then its former names. */
  public boolean isInDoubt(List<String> names) {
    return names.stream().map(StepKeys::hash).anyMatch(inDoubt::contains);
  }

  /** Returns the scope of a step, given its name and then its former names. */
  public UUID scopeOf(List<String> names) {
    return names.stream()
        .map(name -> renewed.get(hash(name)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(first);
  }

  /** Returns the short form of a step's name. */
  public static long hash(String step) {
    return Hash.uuid(new UUID(0, 0), step).getMostSignificantBits();
  }
}
