package dev.warren.wire.step;

import dev.warren.schedule.Hash;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 */
@NullMarked
public record StepKeys(UUID first, Map<Long, UUID> renewed) {
  /** Each read of a task's row includes this record. */
  public static final int MAX_RENEWED = 500;

  public StepKeys {
    renewed = Map.copyOf(Objects.requireNonNullElse(renewed, Map.of()));
  }

  /** Gives some steps new keys; all steps, if these would be more than {@link #MAX_RENEWED}. */
  public StepKeys renew(Collection<Long> steps, UUID scope) {
    Map<Long, UUID> all = new TreeMap<>(renewed);
    steps.forEach(step -> all.put(step, scope));
    return all.size() > MAX_RENEWED ? new StepKeys(scope, Map.of()) : new StepKeys(first, all);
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
