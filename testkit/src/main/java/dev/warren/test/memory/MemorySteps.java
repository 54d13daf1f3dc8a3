package dev.warren.test.memory;

import dev.warren.engine.durable.StepTables;
import dev.warren.engine.durable.StepTables.Held;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskGroup;
import dev.warren.wire.step.StepRecord;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The steps and signals of the store in memory. Callers hold this object's monitor. */
final class MemorySteps implements StepTables {
  /** The tasks of the store. */
  interface TaskTable {
    @Nullable StoredTask find(UUID id);

    @Nullable NewRow added(UUID id);

    /** Replaces a task, and publishes it when it is due if {@code isReleased}. */
    void write(StoredTask task, boolean isReleased);

    void add(NewRow task);

    void cancel(UUID id);
  }

  private record Received(String name, @Nullable String value) {}

  private final TaskTable tasks;
  private final Map<UUID, NavigableMap<String, StepRecord>> steps = new HashMap<>();
  private final Map<UUID, Map<UUID, Received>> signals = new HashMap<>();

  MemorySteps(TaskTable tasks) {
    this.tasks = tasks;
  }

  synchronized void reset() {
    steps.clear();
    signals.clear();
  }

  private NavigableMap<String, StepRecord> of(UUID task) {
    return steps.computeIfAbsent(task, first -> new TreeMap<>());
  }

  private Map<UUID, Received> signalsOf(UUID task) {
    return signals.computeIfAbsent(task, first -> new LinkedHashMap<>());
  }

  @Override
  public List<Held> lock(Collection<UUID> ids) {
    return ids.stream()
        .map(tasks::find)
        .filter(Objects::nonNull)
        .map(task -> new Held(task, false))
        .toList();
  }

  @Override
  public void claimed(StoredTask task) {
    tasks.write(task, false);
  }

  @Override
  public void released(StoredTask task) {
    tasks.write(task, true);
  }

  @Override
  public void noted(StoredTask task) {
    tasks.write(task, false);
  }

  @Override
  public void add(NewRow task) {
    tasks.add(task);
  }

  @Override
  public void add(UUID task, StepRecord step) {
    of(task).putIfAbsent(step.name(), step);
  }

  @Override
  public void cancel(Collection<UUID> ids, Instant now) {
    ids.forEach(tasks::cancel);
  }

  @Override
  public Optional<Content> content(UUID task) {
    return Optional.ofNullable(tasks.added(task)).map(row -> new Content(row.args(), row.kwargs()));
  }

  /** Groups come over REST, which this store does not have. */
  @Override
  public Optional<TaskGroup> group(UUID id) {
    return Optional.empty();
  }

  @Override
  public List<StoredTask> parts(UUID group, int from, int limit) {
    return List.of();
  }

  @Override
  public List<StepRecord> outline(UUID task) {
    return of(task).values().stream().sorted(Comparator.comparingInt(StepRecord::number)).toList();
  }

  @Override
  public List<StepRecord> steps(UUID task, Collection<String> names) {
    return names.stream().map(of(task)::get).filter(Objects::nonNull).toList();
  }

  @Override
  public StepPage page(UUID task, String after) {
    return new StepPage(List.copyOf(of(task).tailMap(after, false).values()), false);
  }

  @Override
  public void end(UUID task, StepRecord end) {
    of(task)
        .computeIfPresent(
            end.name(),
            (name, step) ->
                step.endedAt() == null
                    ? step.ended(end.value(), end.error(), Objects.requireNonNull(end.endedAt()))
                    : step);
  }

  @Override
  public void removeFailed(UUID task, String name) {
    of(task)
        .computeIfPresent(
            name,
            (same, step) ->
                step.error() != null && step.kind() != StepRecord.Kind.CHILD ? null : step);
  }

  @Override
  public void copy(UUID from, UUID to, Collection<String> names) {
    steps(from, names).forEach(step -> add(to, step));
  }

  @Override
  public Inbox inbox(UUID task, UUID key) {
    Map<UUID, Received> all = signalsOf(task);
    return new Inbox(
        all.size(),
        all.values().stream().mapToLong(signal -> StepRecord.bytes(signal.value)).sum(),
        all.containsKey(key));
  }

  @Override
  public void addSignal(UUID task, UUID key, int arrival, String name, @Nullable String value) {
    signalsOf(task).put(key, new Received(name, value));
  }

  @Override
  public @Nullable String takeSignal(UUID task, String name) {
    for (Map.Entry<UUID, Received> signal : signalsOf(task).entrySet()) {
      if (signal.getValue().name.equals(name) && signal.getValue().value != null) {
        return signal.setValue(new Received(name, null)).value;
      }
    }
    return null;
  }
}
