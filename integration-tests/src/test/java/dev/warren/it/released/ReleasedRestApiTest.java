package dev.warren.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The OpenAPI document only grows. */
@Tag(Ci.IN_PROCESS)
class ReleasedRestApiTest {

  private static final String DOCUMENT = "openapi.json";

  /**
   * Where a release's document said what its producer never did; the lines of this test's failure.
   */
  private static final String CORRECTIONS = "openapi-corrections.txt";

  private static RestContract today;

  @BeforeAll
  static void askTheProducer() throws IOException {
    try (EmbeddedProducer producer =
        ProducerProcess.on(TestBroker.shared().newVirtualHost()).startEmbedded()) {
      JsonNode document = producer.rest().get("/api/v1/openapi").json();
      Release.writeForTheNext(DOCUMENT, document + "\n");
      today = new RestContract(document);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.warren.it.released.Release#all")
  void everyRequestOfItIsTakenAndEveryAnswerKeepsItsMembers(Release release) {
    RestContract released = new RestContract(JsonMapper.shared().readTree(release.read(DOCUMENT)));
    List<String> corrections =
        release.has(CORRECTIONS) ? release.read(CORRECTIONS).lines().toList() : List.of();

    assertThat(released.breaksIn(today).stream().filter(one -> !corrections.contains(one)))
        .as("breaks for callers of %s; add and deprecate instead", release.commit())
        .isEmpty();
  }
}
