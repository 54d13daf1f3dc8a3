package dev.warren.benchmark;

import java.sql.SQLException;
import java.util.List;

/**
 * A job system that keeps its tasks in PostgreSQL. Its task writes a row of a {@link ResultTable}.
 */
interface DatabaseJobs {

  /** The argument with which this program is the worker of such a system. */
  String ROLE = "database-worker";

  /** The threads of a worker. They mostly wait for commits, so there are more than processors. */
  int THREADS = 20;

  /** Submits a task for each id, in one batch. */
  void submit(List<String> ids);

  /** Starts to run tasks in the background. */
  void start();

  /** The system that a {@link Workers.Kind} names. */
  static DatabaseJobs of(String system, ResultTable results) throws SQLException {
    return Workers.Kind.valueOf(system) == Workers.Kind.JOBRUNR
        ? new JobRunrJobs(results)
        : new DbSchedulerJobs(results);
  }

  /** Runs tasks until the process ends. */
  static void work(Arguments arguments) throws SQLException, InterruptedException {
    String system = arguments.text("system", "");
    of(system, new ResultTable(system, arguments, THREADS + 2)).start();
    Thread.currentThread().join();
  }
}
