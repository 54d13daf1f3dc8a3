package dev.warren.worker.plain;

import dev.warren.Warren;
import dev.warren.process.LocalWorkers;
import dev.warren.wire.WireFormat;
import dev.warren.worker.local.MemoryHub;
import dev.warren.worker.process.ParentLink;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates what a client needs to run tasks without a broker. It finds this class by its name. */
public final class LocalWorkersFactory implements LocalWorkers.Factory {
  @Override
  public LocalWorkers create(LocalWorkers.Client client) {
    return new MemoryHub(client);
  }

  @Override
  public void start(Warren local, List<Object> tasks) {
    Worker.Builder worker = Worker.builder(local);
    tasks.forEach(worker::register);
    worker.start();
  }

  @Override
  public LocalWorkers.@Nullable Parent parent(WireFormat wire) {
    return ParentLink.of(wire);
  }
}
