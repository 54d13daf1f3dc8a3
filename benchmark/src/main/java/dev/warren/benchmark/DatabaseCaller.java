package dev.warren.benchmark;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Calls {@link DatabaseJobs}: one thread submits all new calls in a batch, and polls for results.
 */
final class DatabaseCaller implements Caller {

  private static final int POLL_MILLIS = 20;

  private final ResultTable results;
  private final DatabaseJobs jobs;
  private final BlockingQueue<Done> unsent = new LinkedBlockingQueue<>();
  private final Map<String, Done> sent = new HashMap<>(); // used by the poller
  private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();

  DatabaseCaller(String system, Arguments arguments) throws SQLException {
    results = new ResultTable(system, arguments, 3);
    jobs = DatabaseJobs.of(system, results);
    poller.scheduleWithFixedDelay(this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public void call(String queue, Done done) {
    unsent.add(done);
  }

  @Override
  public boolean isPolled() {
    return true;
  }

  private void poll() {
    try {
      submit();
      for (String id : sent.isEmpty() ? List.<String>of() : results.take()) {
        Done done = sent.remove(id);
        if (done != null) {
          done.end(null);
        }
      }
    } catch (SQLException | RuntimeException e) {
      sent.values().forEach(done -> done.end(e));
      sent.clear();
    }
  }

  private void submit() {
    List<String> ids = new ArrayList<>();
    for (Done done = unsent.poll(); done != null; done = unsent.poll()) {
      String id = UUID.randomUUID().toString();
      sent.put(id, done);
      ids.add(id);
    }
    if (!ids.isEmpty()) {
      jobs.submit(ids);
    }
  }

  @Override
  public void close() {
    poller.shutdownNow();
    results.close();
  }
}
