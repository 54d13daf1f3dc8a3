package dev.warren.it.broker;

import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A pause is a state that every worker reaches, whatever it has missed. */
class PauseStateTest {

  private static final Duration SOON = Duration.ofSeconds(30);

  private final TestBroker server = TestBroker.shared();
  private final String uri = server.newVirtualHost();

  @Test
  void aWorkerThatTheProducerDoesNotKnowPausesAndResumes() {
    try (EmbeddedWorker worker = WorkerProcess.on(uri).startEmbedded();
        EmbeddedProducer producer =
            ProducerProcess.on(uri).set("warren.producer.observe", "off").startEmbedded()) {
      for (String change : List.of("pause", "resume")) {
        producer.rest().post("/api/v1/queues/tasks/" + change, Map.of());

        awaitChanged(worker, change);
      }
    }
  }

  @Test
  void aWorkerThatHasMissedAResumeCatchesUp() throws Exception {
    try (AmqpProxy proxy = new AmqpProxy(server);
        EmbeddedWorker worker = WorkerProcess.on(proxy.before(uri)).startEmbedded();
        EmbeddedProducer producer = ProducerProcess.on(uri).startEmbedded()) {
      Deadline.await(
          "the worker is known",
          Deadline.HEALED,
          () -> producer.rest().get("/api/v1/workers").body().contains(worker.name()));
      producer.rest().post("/api/v1/queues/tasks/pause", Map.of());
      awaitChanged(worker, "pause");

      proxy.toClient(
          AmqpProxy.changing(
              frame -> frame.with(frame.text().replace("resume_queue", "missed_queue"))));
      producer.rest().post("/api/v1/queues/tasks/resume", Map.of());
      proxy.toClient(AmqpProxy.UNCHANGED);

      awaitChanged(worker, "resume");
    }
  }

  private static void awaitChanged(EmbeddedWorker worker, String change) {
    String line = "queue 'tasks' is " + change + "d";
    Deadline.await(line, SOON, () -> worker.log().contains(line));
  }
}
