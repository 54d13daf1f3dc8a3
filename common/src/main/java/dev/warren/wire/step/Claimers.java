package dev.warren.wire.step;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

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
