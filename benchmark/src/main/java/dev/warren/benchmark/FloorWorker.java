package dev.warren.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.MessageProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.NullMarked;

/**
 * The separate worker of the {@link Floor}. Results that are ready together share one persistent
 * reply, a line for each. A task is acknowledged after the broker has confirmed its reply.
 */
@NullMarked
final class FloorWorker {

  /** The argument with which this program is this worker. */
  static final String ROLE = "floor-worker";

  private FloorWorker() {}

  /** Runs until the process is killed. */
  static void run(Arguments arguments) throws Exception {
    String queue = arguments.text("store", "");
    BlockingQueue<Floor.Row> finished = new LinkedBlockingQueue<>();
    Channel out = Floor.publisher(arguments, replyQueue(queue));
    Floor.Inbox in = new Floor.Inbox(arguments, queue, Executors.newFixedThreadPool(Floor.SLOTS));
    in.consume(message -> finished.add(Floor.execute(Floor.Row.of(message), () -> {})));
    while (true) {
      List<Floor.Row> ends = new ArrayList<>(List.of(finished.take()));
      finished.drainTo(ends);
      String reply = ends.stream().map(end -> end.id() + " " + end.value()).collect(joining("\n"));
      out.basicPublish(
          "", replyQueue(queue), MessageProperties.MINIMAL_PERSISTENT_BASIC, reply.getBytes(UTF_8));
      out.waitForConfirmsOrDie();
      in.acknowledge(ends);
    }
  }

  static String replyQueue(String queue) {
    return queue + ".replies";
  }

  /** Parses a reply. Each row gets the reply's tag. */
  static List<Floor.Row> parse(byte[] reply, long tag) {
    return new String(reply, UTF_8)
        .lines()
        .map(line -> line.split(" ", 2))
        .map(words -> new Floor.Row(UUID.fromString(words[0]), words[1], false, tag))
        .toList();
  }
}
