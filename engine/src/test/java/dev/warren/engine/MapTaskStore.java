package dev.warren.engine;

import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.Attempt;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskState;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Tasks in a map, which a test can change at will; it can also make them unavailable. */
public final class MapTaskStore implements QueryStore {

  private final Map<UUID, StoredTask> tasks = new LinkedHashMap<>();
  private @Nullable Place searchEnd;
  private final Map<UUID, List<Attempt>> attempts = new LinkedHashMap<>();
  private @Nullable String log;
  private volatile boolean down;
  private volatile @Nullable Content content;

  public synchronized void put(StoredTask task) {
    tasks.put(task.id(), task);
  }

  public synchronized void put(UUID task, List<Attempt> all) {
    attempts.put(task, all);
  }

  /** The arguments of every task. */
  public void putContent(Content arguments) {
    content = arguments;
  }

  /** The log of every attempt. */
  public synchronized void putLog(String lines) {
    log = lines;
  }

  public synchronized void forget(UUID id) {
    tasks.remove(id);
  }

  public synchronized void reset() {
    tasks.clear();
    attempts.clear();
    log = null;
    down = false;
    content = null;
    searchEnd = null;
  }

  public void isDown() {
    down = true;
  }

  @Override
  public synchronized Optional<StoredTask> find(UUID id) {
    requireUp();
    return Optional.ofNullable(tasks.get(id));
  }

  @Override
  public synchronized List<StoredTask> findAll(Collection<UUID> ids) {
    requireUp();
    return ids.stream().map(tasks::get).filter(Objects::nonNull).toList();
  }

  @Override
  public synchronized Map<TaskState, Integer> counts(int limit) {
    requireUp();
    Map<TaskState, Integer> counts = new EnumMap<>(TaskState.class);
    tasks.values().forEach(task -> counts.merge(task.state(), 1, (a, b) -> Math.min(limit, a + b)));
    return counts;
  }

  /** Lets each search end at a place. */
  public synchronized void endSearches(@Nullable Place place) {
    searchEnd = place;
  }

  @Override
  public synchronized FoundTasks list(TaskQuery query) {
    requireUp();
    return new FoundTasks(
        tasks.values().stream()
            .sorted(Comparator.comparing(Place::of, Place.ORDER).reversed())
            .filter(task -> query.states().isEmpty() || query.states().contains(task.state()))
            .filter(task -> query.task() == null || query.task().equals(task.task()))
            .filter(task -> query.queue() == null || query.queue().equals(task.queue()))
            .filter(task ->
                query.group() == null
                    || task.part() != null && query.group().equals(task.part().group()))
            .filter(task ->
                query.before() == null || Place.ORDER.compare(Place.of(task), query.before()) < 0)
            .limit(query.limit())
            .map(task -> Tasks.with(task, task.state(), null, null, task.progress()))
            .toList(),
        searchEnd);
  }

  @Override
  public synchronized List<Attempt> attempts(StoredTask task) {
    requireUp();
    return attempts.getOrDefault(task.id(), List.of());
  }

  @Override
  public synchronized Optional<String> log(StoredTask task, int attempt) {
    requireUp();
    return Optional.ofNullable(log);
  }

  private void requireUp() {
    if (down) {
      throw new StoreUnavailableException(
          "jdbc:postgresql://secret-host refuses", new IllegalStateException("planned"), true);
    }
  }

  // --- groups, which have tests with a real store --------------------------------------------

  @Override
  public Optional<TaskGroup> findGroup(UUID id) {
    throw new UnsupportedOperationException("findGroup");
  }

  @Override
  public List<TaskGroup> listGroups(@Nullable UUID before, int limit) {
    throw new UnsupportedOperationException("listGroups");
  }

  @Override
  public List<StoredTask> parts(UUID group, int from, int limit) {
    throw new UnsupportedOperationException("parts");
  }

  @Override
  public Optional<Content> content(UUID id) {
    return Optional.ofNullable(content);
  }
}
