package dev.warren.wire.step;

import dev.warren.QueueStatus;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** Where the workers and the engine of one JVM meet, in place of a broker. Thread-safe. */
public final class Claimers {

  /** What an engine hears of the workers. Its methods must not block. */
  public interface Listener {
    /** A worker has come or gone. */
    void changed();

    /** A worker has free places. */
    void hasRoom();
  }

  private final List<Claimer> workers = new CopyOnWriteArrayList<>();
  private final List<Listener> engines = new CopyOnWriteArrayList<>();
  private final OtherWorkers others = new OtherWorkers();
  private volatile UnaryOperator<QueueStatus> withStored = direct -> direct;

  /** Sets what adds the tasks in the store to the status of a queue. */
  public void addsToStatus(UnaryOperator<QueueStatus> store) {
    withStored = store;
  }

  /** Returns a queue's status with its due stored tasks. Blocks for the database. */
  public QueueStatus withStored(QueueStatus direct) {
    return withStored.apply(direct);
  }

  public OtherWorkers others() {
    return others;
  }

  /** Returns a live view. */
  public List<Claimer> all() {
    return Collections.unmodifiableList(workers);
  }

  public void add(Claimer worker) {
    workers.add(worker);
    engines.forEach(Listener::changed);
  }

  public void remove(Claimer worker) {
    if (workers.remove(worker)) {
      engines.forEach(Listener::changed);
    }
  }

  public void hasRoom() {
    engines.forEach(Listener::hasRoom);
  }

  public void addListener(Listener engine) {
    engines.add(engine);
  }

  public void removeListener(Listener engine) {
    engines.remove(engine);
  }
}
