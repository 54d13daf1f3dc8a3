package dev.warren.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.warren.it.durable.DurableWorkload;
import dev.warren.it.flow.FlowWorkload;
import dev.warren.it.jdbc.OutboxWorkload;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.TestServer;
import dev.warren.it.kit.Turn;
import dev.warren.it.ledger.LedgerWorkload;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Flow control, durable tasks, the outbox and a ledger run on one stack. Each has tasks under way
 * at every fault, and judges them.
 */
@Tag(Ci.SLOW)
class StoredCampaignTest {
  @AutoClose private final SharedStack stack = new SharedStack();

  @Test
  @Timeout(value = 120, unit = TimeUnit.MINUTES)
  void eachFeatureKeepsItsPromisesThroughTheFaultsOfAll(@TempDir Path folder) throws Throwable {
    try (Workload ledger = new LedgerWorkload(stack);
        Workload outbox = new OutboxWorkload(stack);
        Workload durable = new DurableWorkload(stack, folder);
        Workload flow = new FlowWorkload(stack, folder)) {
      for (Workload one : List.of(ledger, durable, flow, outbox)) {
        one.start();
      }
      List<Workload> all = List.of(outbox, ledger, flow, durable); // the shortest tasks begin last
      Map<String, Executable> faults = faultsOfThisTurn(all);
      int rounds = Integer.getInteger("warren.crash.rounds", 1);
      while (rounds-- > 0 || all.stream().anyMatch(Workload::wantsMore)) {
        for (Map.Entry<String, Executable> fault : faults.entrySet()) {
          for (Workload one : all) {
            one.beforeFault(fault.getKey());
          }
          System.out.printf("[campaign] %s %s%n", Instant.now(), fault.getKey());
          fault.getValue().execute();
          all.forEach(Workload::afterFault);
        }
      }
      assertAll(all.stream().map(one -> one::check));
      assertThat(stack.count("task where finished_at is null")).isZero();
    }
  }

  private Map<String, Executable> faultsOfThisTurn(List<Workload> workloads) {
    Map<String, Executable> faults = new LinkedHashMap<>();
    workloads.forEach(one -> faults.putAll(one.faults()));
    faults.keySet().retainAll(Turn.faults("warren.stored.faults", List.copyOf(faults.keySet()), 3));
    faults.put("broker.kill", () -> restart(stack.broker));
    faults.put("database.kill", () -> restart(stack.database));
    return faults;
  }

  private static void restart(TestServer server) {
    server.kill9();
    server.start();
  }
}
