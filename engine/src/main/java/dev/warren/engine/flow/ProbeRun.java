package dev.warren.engine.flow;

import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.TaskError;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The latest run of an admitted task, which tells a gate what has become of its probe. A dead
 * process leaves its tasks started until somebody notices. So the age of a probe does not show that
 * it has got through: its worker must have been alive for that long.
 *
 * @param isLost whether the task's last attempt has ended without an answer of the partner
 */
@NullMarked
record ProbeRun(@Nullable String worker, @Nullable Instant startedAt, boolean isLost) {

  static ProbeRun read(ResultSet row, TaskState state) throws SQLException {
    return new ProbeRun(
        row.getString("worker"),
        TaskRows.timestamp(row, "started_at"),
        state == TaskState.REVOKED
            || state == TaskState.EXPIRED
            || TaskError.WORKER_LOST.equals(row.getString("error_type")));
  }

  /**
   * Moves the reopening of these gates to the start of this run, if the probe has waited or runs
   * again. Returns the time that counts as its admission from now on.
   */
  Instant redate(List<Gate> gates, Instant admittedAt, Instant now) {
    if (startedAt == null) {
      return admittedAt;
    }
    Instant start = startedAt.isBefore(now) ? startedAt : now; // its worker's clock may be ahead
    if (gates.stream()
        .noneMatch(gate -> gate.outlastsRefusal(Duration.between(admittedAt, start)))) {
      return admittedAt;
    }
    gates.forEach(gate -> gate.moveProbe(start));
    return start;
  }

  /** Holds these gates back until the run is known to have lasted for longer than a refusal. */
  void confirm(List<Gate> gates, WorkerLiveness workers) {
    Duration alive =
        worker == null || startedAt == null ? Duration.ZERO : workers.aliveSince(worker, startedAt);
    gates.stream().filter(gate -> !gate.outlastsRefusal(alive)).forEach(Gate::doubtProbe);
  }
}
