package dev.warren.cli.command;

import dev.warren.cli.api.Api;
import dev.warren.cli.monitor.Diagnosis;
import dev.warren.cli.monitor.Finding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The queues of a producer, with their loads.
 *
 * @param loads the load of each queue, by name
 */
record QueueOverview(JsonNode queues, Map<String, JsonNode> loads) {

  /** Asks the producer. */
  static QueueOverview read(Api api) {
    JsonNode queues = api.get("queues").json();
    Map<String, JsonNode> loads = new LinkedHashMap<>();
    for (JsonNode queue : queues) {
      String name = queue.path("name").asString();
      loads.put(name, api.get("queues/" + Api.encoded(name) + "/load").json());
    }
    return new QueueOverview(queues, loads);
  }

  List<Finding> ofQueues() {
    return Diagnosis.ofQueues(queues, loads);
  }
}
