package dev.warren.worker.local;

import dev.warren.Warren;
import dev.warren.process.LocalWorkers;
import dev.warren.process.OwnProcesses;
import dev.warren.process.WorkerProcessPool;
import dev.warren.worker.plain.Worker;
import java.util.List;

/** Starts the workers of a local Warren. The client finds this class by its name. */
public final class WorkersOfThisProcess implements LocalWorkers {

  @Override
  public void start(Warren local, List<Object> tasks) {
    Worker.Builder worker = Worker.builder(local);
    tasks.forEach(worker::register);
    worker.start();
  }

  @Override
  public OwnProcesses prepare(Pool pool, WorkerProcessPool.Listener listener) {
    return new LocalPool(pool, listener);
  }
}
