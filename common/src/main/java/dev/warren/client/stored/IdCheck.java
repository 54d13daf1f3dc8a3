package dev.warren.client.stored;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.wire.IntakeFormat.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Asks an engine whether the ids that a transaction has chosen belong to other calls. Thread-safe;
 * blocks.
 */
final class IdCheck {

  private static final int MAX_REQUEST_BYTES = 128 * 1024;

  private final EngineLine line;

  IdCheck(EngineLine line) {
    this.line = line;
  }

  /** As {@link Intake#requireOwnIds}. */
  void require(List<Intake.Entry> entries) {
    for (int from = 0; from < entries.size(); ) {
      String id = entries.get(from).id().toString();
      List<String> some = new ArrayList<>();
      for (long bytes = 0; from < entries.size() && bytes < MAX_REQUEST_BYTES; from++) {
        some.add(new String(entries.get(from).bytes(), UTF_8));
        bytes += entries.get(from).bytes().length;
      }
      try {
        EngineLine.answer(line.ask(Operation.CHECK_IDS, Map.of("id", id, "entries", some)));
      } catch (EngineUnavailableException | BrokerUnavailableException e) {
        throw new EngineUnavailableException(
            "nothing was added, because only an engine can tell whether id %s is free; try again, or replace withId by idempotencyKey, which needs no engine. %s"
                .formatted(id, e.getMessage()));
      }
    }
  }
}
