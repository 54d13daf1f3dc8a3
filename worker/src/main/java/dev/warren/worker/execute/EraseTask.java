package dev.warren.worker.execute;

import dev.warren.payload.BlobCodec;
import dev.warren.wire.Payloads;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.BlobName;
import dev.warren.wire.step.PlanFormat;
import dev.warren.worker.outcome.TaskArgumentException;
import dev.warren.worker.step.OnceTransactions;
import dev.warren.worker.step.StepLine;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The task {@link PlanFormat#ERASE}. Only workers reach the blobs and the application's database.
 *
 * @param transactions gives null without a database
 */
record EraseTask(Payloads payloads, Supplier<@Nullable OnceTransactions> transactions)
    implements TaskHandler {
  @Override
  public @Nullable Object call(
      List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context)
      throws IOException, SQLException {
    // Only a claimed run has a line, and an engine accepts this task from no caller.
    if (StepLine.current() == null
        || !context.name().equals(PlanFormat.ERASE)
        || context.isPart()
        || args.size() < 3
        || args.size() > 4) {
      throw new TaskArgumentException("runs only for an erasure that an engine has begun");
    }
    OnceTransactions once = transactions.get();
    if (once != null) {
      once.forget(WireFormat.strings(args.get(1)));
    }
    Set<String> owners = Set.copyOf(WireFormat.strings(args.get(0)));
    Set<String> named = args.size() == 3 ? Set.of() : Set.copyOf(WireFormat.strings(args.get(3)));
    if (owners.size() + named.size() > 0
        && (payloads.blobs() != null || args.get(2).asBoolean(true))) {
      deleteBlobs(owners, named);
    }
    return null;
  }

  private void deleteBlobs(Set<String> owners, Set<String> named) throws IOException {
    BlobCodec blobs = payloads.blobs();
    if (blobs == null) {
      throw new IllegalStateException(
          "the erased tasks have blobs, but this worker has no blob store; set warren.payloads.blobs, and retry this task");
    }
    List<String> names = new ArrayList<>();
    blobs
        .store()
        .list(name -> {
          BlobName blob = BlobName.parse(name);
          if (blob != null
              && (named.contains(name) || owners.contains(String.valueOf(blob.storedTask())))) {
            names.add(name);
          }
        });
    for (String name : names) {
      blobs.store().delete(name);
    }
  }
}
