package dev.warren.test;

import dev.warren.Progress;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import dev.warren.wire.TaskIds;
import dev.warren.worker.TaskContext;
import dev.warren.worker.current.CurrentTask;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** A context for a task method that a unit test calls itself. Thread-safe. */
public final class TestTaskContext implements TaskContext {

  private final String id = TaskIds.next();
  private final Map<String, @Nullable Object> headers = new ConcurrentHashMap<>();
  private final Map<String, Object> values = new ConcurrentHashMap<>();
  private final Map<String, Collection<Object>> streams = new ConcurrentHashMap<>();
  private volatile int attempt = 1;
  private volatile boolean isCancelled;
  private volatile Progress progress = Progress.UNKNOWN;

  /** Sets the number of the attempt; 1 is the first. Returns this. */
  public TestTaskContext attempt(int number) {
    attempt = number;
    return this;
  }

  @Override
  public int attempt() {
    return attempt;
  }

  /** Adds a header. Returns this. */
  public TestTaskContext header(String name, Object value) {
    headers.put(name, value);
    return this;
  }

  /** Lets {@link #isCancelled} return true. Returns this. */
  public TestTaskContext cancel() {
    isCancelled = true;
    return this;
  }

  /** Calls a task with this as {@link TaskContext#current()}. */
  public <R> R call(Callable<R> task) throws Exception {
    Object before = CurrentTask.get();
    CurrentTask.set(this);
    try {
      return task.call();
    } finally {
      CurrentTask.set(before);
    }
  }

  /** Returns what the task has reported last. */
  public Progress progress() {
    return progress;
  }

  @Override
  public void progress(long current, long total) {
    progress = new Progress(current, total);
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public int retries() {
    return attempt - 1;
  }

  @Override
  public Map<String, @Nullable Object> headers() {
    return Collections.unmodifiableMap(headers);
  }

  @Override
  public boolean isCancelled() {
    return isCancelled;
  }

  @Override
  public <T> void publish(TaskValue<T> name, T value) {
    values.put(name.name(), value);
  }

  /** Returns what the task has published last under a name. */
  @SuppressWarnings("unchecked") // published with this constant
  public <T> Optional<T> published(TaskValue<T> name) {
    return Optional.ofNullable((T) values.get(name.name()));
  }

  @Override
  public <T> void append(TaskStream<T> stream, T chunk) {
    streams.computeIfAbsent(stream.name(), first -> new ConcurrentLinkedQueue<>()).add(chunk);
  }

  /** Returns what the task has appended to a stream. */
  @SuppressWarnings("unchecked") // appended with this constant
  public <T> List<T> appended(TaskStream<T> stream) {
    return (List<T>) List.copyOf(streams.getOrDefault(stream.name(), List.of()));
  }
}
