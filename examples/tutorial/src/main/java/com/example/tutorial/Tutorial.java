package com.example.tutorial;

import dev.warren.Warren;
import java.util.concurrent.TimeoutException;

/**
 * Python's tutorial of pools and queues, on Warren.
 *
 * <pre>{@code
 * java -jar warren-example-tutorial.jar pool
 * WARREN_BROKER=amqp://user:secret@localhost:5672 java -jar warren-example-tutorial.jar queue
 * }</pre>
 */
public final class Tutorial {

  private Tutorial() {}

  /** Runs one of the two. */
  public static void main(String[] args) throws InterruptedException, TimeoutException {
    String broker = System.getenv("WARREN_BROKER"); // arguments can be read by every user
    if (args.length != 1 || !args[0].matches("pool|queue")) {
      System.err.println("usage: [WARREN_BROKER=URI] Tutorial pool|queue");
      System.exit(2);
    }
    if (args[0].equals("queue") && broker == null) {
      System.err.println("A queue between processes needs RabbitMQ: set WARREN_BROKER to its URI");
      System.exit(2);
    }
    try (Warren warren = broker == null ? Warren.local() : Warren.connect(broker)) {
      if (args[0].equals("pool")) {
        PoolTutorial.run(warren);
      } else {
        QueueTutorial.run(warren);
      }
    }
  }
}
