package dev.warren.client.stored;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.WarrenException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.time.Deadline;
import dev.warren.wire.IntakeFormat.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks an engine whether the ids that a transaction has chosen belong to other calls. Thread-safe;
 * blocks. Transactions must commit while no engine answers, so silence counts as consent, and
 * suspends the questions for a while.
 */
final class IdCheck {

  private static final int MAX_REQUEST_BYTES = 128 * 1024;
  private static final Duration AFTER_SILENCE = Duration.ofSeconds(30);
  private static final Logger log = LoggerFactory.getLogger(IdCheck.class);

  private final EngineLine line;
  private volatile Deadline suspended = Deadline.in(Duration.ZERO); // written by any caller

  IdCheck(EngineLine line) {
    this.line = line;
  }

  /** As {@link Intake#requireOwnIds}. */
  void require(List<Intake.Entry> entries) {
    for (int from = 0; from < entries.size() && suspended.hasPassed(); ) {
      String id = entries.get(from).id().toString();
      List<String> some = new ArrayList<>();
      for (long bytes = 0; from < entries.size() && bytes < MAX_REQUEST_BYTES; from++) {
        some.add(new String(entries.get(from).bytes(), UTF_8));
        bytes += entries.get(from).bytes().length;
      }
      try {
        EngineLine.answer(line.ask(Operation.CHECK_IDS, Map.of("id", id, "entries", some)));
      } catch (TaskRefusedException e) {
        throw e;
      } catch (WarrenException e) {
        log.debug("No engine has checked the ids of a transaction's calls", e);
        suspended = Deadline.in(AFTER_SILENCE);
      }
    }
  }
}
