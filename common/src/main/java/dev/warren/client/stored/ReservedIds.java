package dev.warren.client.stored;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.wire.IntakeFormat.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ids that the store keeps for calls which come later. Blocks for an engine; not thread-safe. */
@NullMarked
final class ReservedIds {
  private static final int MAX_REQUEST_BYTES = 128 * 1024;
  private static final Logger log = LoggerFactory.getLogger(ReservedIds.class);

  private final EngineLine line;
  private final List<String> tokens = new ArrayList<>();

  private ReservedIds(EngineLine line) {
    this.line = line;
  }

  /** Reserves the ids of all entries, or of none. Throws as {@link Intake#reserveIds}. */
  static ReservedIds of(EngineLine line, List<Intake.Entry> entries) {
    ReservedIds ids = new ReservedIds(line);
    try {
      for (int from = 0; from < entries.size(); ) {
        String id = entries.get(from).id().toString();
        List<String> some = new ArrayList<>();
        for (long bytes = 0; from < entries.size() && bytes < MAX_REQUEST_BYTES; from++) {
          some.add(new String(entries.get(from).bytes(), UTF_8));
          bytes += entries.get(from).bytes().length;
        }
        ids.reserve(id, some);
      }
      return ids;
    } catch (WarrenException e) {
      ids.release();
      throw e;
    }
  }

  private void reserve(String firstId, List<String> entries) {
    try {
      tokens.add(
          EngineLine.answer(
                  line.ask(Operation.RESERVE_IDS, Map.of("id", firstId, "entries", entries)))
              .path("token")
              .asString());
    } catch (EngineUnavailableException | BrokerUnavailableException e) {
      throw new EngineUnavailableException(
          "nothing was added, because only an engine can reserve id %s; try again, or replace withId by idempotencyKey, which needs no engine. %s"
              .formatted(firstId, e.getMessage()));
    }
  }

  /** Lets other calls have the ids. Never throws, because it follows a rollback. */
  void release() {
    try {
      tokens.forEach(
          token -> EngineLine.answer(line.ask(Operation.RELEASE_IDS, Map.of("id", token))));
    } catch (WarrenException e) {
      log.warn(
          "Failed to release the ids of calls that were rolled back, so only equal calls can have them for a week: {}",
          e.getMessage());
    }
  }
}
