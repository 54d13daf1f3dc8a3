package dev.warren.worker.control;

import java.util.List;
import java.util.Set;

/**
 * The changing commands that this worker obeys. Commands are not authenticated: anyone who may
 * publish on the virtual host can send them.
 */
public final class AllowedCommands {

  /** Allowed if {@code revoke} is allowed. */
  static final String REVOKE_STAMPED = "revoke_by_stamped_headers";

  private static final String ANY = "*";

  private final Set<String> names;

  public AllowedCommands(List<String> names) {
    this.names = Set.copyOf(names);
  }

  /** Whether this worker obeys pauses of queues. */
  public boolean containsPauses() {
    return contains(WorkerPauses.PAUSE) && contains(WorkerPauses.RESUME);
  }

  boolean contains(String command) {
    return names.contains(command.equals(REVOKE_STAMPED) ? "revoke" : command)
        || names.contains(ANY);
  }
}
