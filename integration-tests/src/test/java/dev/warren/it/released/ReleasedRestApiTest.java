package dev.warren.it.released;

import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The OpenAPI document keeps its promises. */
class ReleasedRestApiTest {

  private static final String DOCUMENT = "openapi.json";

  @Test
  void everyReleasedRequestIsTakenAndEveryAnswerKeepsItsMembers() throws IOException {
    RestContract released = new RestContract(JsonMapper.shared().readTree(Baseline.read(DOCUMENT)));
    try (EmbeddedProducer producer =
        ProducerProcess.on(TestBroker.shared().newVirtualHost()).startEmbedded()) {
      JsonNode today = producer.rest().get("/api/v1/openapi").json();
      Baseline.writeNext(DOCUMENT, List.of(today.toString()));

      Baseline.assertExplained(released.breaksIn(new RestContract(today)).stream());
    }
  }
}
