package dev.warren.it.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.WarrenSettings;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestBroker;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.EngineNews;
import dev.warren.rabbit.connection.BrokerUris;
import dev.warren.wire.WireFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the engines of a store tell each other. */
@Tag(Ci.EACH_VERSION)
@Timeout(120)
class EngineNewsTest {
  private final WireFormat wire = new WireFormat(1_000_000);

  @Test
  void anEngineHearsOfEndsOnceItHasAskedForThem() throws Exception {
    BrokerUris uris = BrokerUris.parse(TestBroker.shared().newVirtualHost());
    BlockingQueue<List<UUID>> heard = new LinkedBlockingQueue<>();
    try (Broker broker =
        new Broker(uris.factory(), uris.addresses(), WarrenSettings.defaults(), "news")) {
      broker.start();
      try (EngineNews recorder = new EngineNews(broker, wire, "store", ids -> {});
          EngineNews waiter = new EngineNews(broker, wire, "store", heard::add)) {
        recorder.ended(List.of(UUID.randomUUID()));

        Deadline.await(
            "the recorder has been asked",
            Deadline.TASK,
            () -> {
              waiter.awaited();
              return !heard.isEmpty();
            });
        List<UUID> ends = List.of(UUID.randomUUID(), UUID.randomUUID());
        recorder.ended(ends);

        assertThat(heard.take()).as("any task may have ended before").isEmpty();
        assertThat(heard.take()).isEqualTo(ends);
      }
    }
  }
}
