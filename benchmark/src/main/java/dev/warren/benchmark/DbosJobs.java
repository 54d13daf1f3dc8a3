package dev.warren.benchmark;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/** DBOS without a queue: each caller invokes its workflow directly, and waits for it. */
final class DbosJobs implements StoredLoad.Jobs {
  /** What DBOS makes a proxy of. */
  public interface ThreeSteps {
    long[] run(String text);
  }

  /** The same steps as {@link NothingWorker#threeSteps}. */
  public record Steps(DBOS dbos) implements ThreeSteps {
    @Override
    @Workflow
    public long[] run(String text) {
      long began = NothingWorker.nanosSince1970();
      for (String step : NothingWorker.STEPS) {
        dbos.runStep(() -> 1, step);
      }
      return new long[] {began, NothingWorker.nanosSince1970()};
    }
  }

  private final String schema;
  private final DBOS dbos;
  private final ThreeSteps proxy;

  DbosJobs(Arguments arguments, DataSource database) {
    schema = arguments.text("store", "");
    dbos =
        new DBOS(
            DBOSConfig.defaults("benchmark").withDataSource(database).withDatabaseSchema(schema));
    proxy = dbos.registerProxy(ThreeSteps.class, new Steps(dbos));
    dbos.launch();
  }

  @Override
  public Callable<long[]> submit(Set<Way> way) {
    long[] span = proxy.run(WarrenCaller.ARGUMENT);
    return () -> span;
  }

  @Override
  public String unfinished() {
    return "select 1 from " + schema + ".workflow_status where status in ('ENQUEUED', 'PENDING')";
  }

  @Override
  public void close() {
    dbos.shutdown();
  }
}
