package com.example.tutorial;

import dev.warren.Warren;

/**
 * Python's tutorial of pools and queues, on Warren.
 *
 * <pre>{@code
 * java -jar warren-example-tutorial.jar pool
 * java -jar warren-example-tutorial.jar million
 * WARREN_BROKER=amqp://user:secret@localhost:5672 java -jar warren-example-tutorial.jar queue
 * }</pre>
 */
public final class Tutorial {

  private Tutorial() {}

  /** Runs one of the programs. */
  public static void main(String[] args) throws Exception {
    String broker = System.getenv("WARREN_BROKER"); // arguments can be read by every user
    if (args.length != 1 || !args[0].matches("pool|queue|million")) {
      System.err.println("usage: [WARREN_BROKER=URI] Tutorial pool|queue|million");
      System.exit(2);
    }
    try (Warren warren = broker == null ? Warren.local() : Warren.connect(broker)) {
      switch (args[0]) {
        case "pool" -> new PoolTutorial().run(warren);
        case "queue" -> new QueueTutorial(warren).run();
        default -> new MillionTutorial(warren).run();
      }
    }
  }
}
