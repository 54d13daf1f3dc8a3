package dev.warren.benchmark;

import java.time.Duration;
import java.util.List;
import org.jobrunr.configuration.JobRunr;
import org.jobrunr.jobs.lambdas.JobRequest;
import org.jobrunr.jobs.lambdas.JobRequestHandler;
import org.jobrunr.scheduling.JobRequestScheduler;
import org.jobrunr.server.BackgroundJobServerConfiguration;
import org.jobrunr.server.JobActivator;
import org.jobrunr.storage.sql.postgres.PostgresStorageProvider;

/**
 * JobRunr, set up for throughput: job requests instead of lambdas, in batches. Public, because
 * JobRunr calls it by reflection.
 */
public final class JobRunrJobs
    implements DatabaseJobs, JobRequestHandler<JobRunrJobs.Ignore>, JobActivator {

  /**
   * The shortest interval that JobRunr allows. A busy worker fetches tasks without waiting for it.
   */
  private static final Duration POLL = Duration.ofSeconds(5);

  private final ResultTable results;
  private final PostgresStorageProvider storage;
  private final JobRequestScheduler scheduler;

  /** The task. */
  public record Ignore(String id, String text) implements JobRequest {
    @Override
    public Class<JobRunrJobs> getJobRequestHandler() {
      return JobRunrJobs.class;
    }
  }

  JobRunrJobs(ResultTable results) {
    this.results = results;
    storage = new PostgresStorageProvider(results.database());
    scheduler =
        JobRunr.configure().useStorageProvider(storage).initialize().getJobRequestScheduler();
  }

  @Override
  public void submit(List<String> ids) {
    scheduler.enqueue(ids.stream().map(id -> new Ignore(id, WarrenCaller.ARGUMENT)));
  }

  @Override
  public void start() {
    JobRunr.configure()
        .useJobActivator(this)
        .useStorageProvider(storage)
        .useBackgroundJobServer(
            BackgroundJobServerConfiguration.usingStandardBackgroundJobServerConfiguration()
                .andWorkerCount(THREADS)
                .andPollInterval(POLL))
        .initialize();
  }

  @Override
  public <T> T activateJob(Class<T> type) {
    return type.cast(this);
  }

  @Override
  public void run(Ignore task) {
    results.add(task.id());
  }
}
