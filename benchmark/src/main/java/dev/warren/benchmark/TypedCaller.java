package dev.warren.benchmark;

import dev.warren.Calls;
import dev.warren.TaskApi;
import dev.warren.TaskName;
import dev.warren.WorkerPool;

/** Sends the messages of a {@link WarrenCaller}, but records each call from an interface. */
record TypedCaller(WarrenCaller plain) implements Caller {

  @TaskApi
  interface Nothing {
    @TaskName("bench.ignore")
    int ignore(String text);
  }

  private static final Calls<Nothing> NOTHING = Calls.of(Nothing.class);

  @Override
  public void call(String queue, Done done) {
    WorkerPool pool = plain.pool(queue);
    done.after(pool.applyAsync(NOTHING.call(nothing -> nothing.ignore(WarrenCaller.ARGUMENT))));
  }

  @Override
  public void close() {
    plain.close();
  }
}
