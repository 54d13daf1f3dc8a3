package dev.warren.cli.up;

/** No RabbitMQ: broker, producer and worker are one process, which no other process can join. */
final class EmbeddedBroker implements StackBroker {

  /**
   * Stands in for an address. Warren's clients and workers explain it, and others name the scheme
   * that they do not know.
   */
  static final String URI = "warren-up-is-embedded-and-needs-rabbitmq-for-this://";

  /** Says how to get the broker that other processes can reach. */
  static String howToGetRabbit() {
    return Machine.howToInstall("RabbitMQ", "rabbitmq-server", "rabbitmq")
        + ". Or start Docker, or name a RabbitMQ that runs: --broker amqp://user:password@host:5672";
  }

  @Override
  public String uri() {
    return URI;
  }

  @Override
  public boolean isEmbedded() {
    return true;
  }
}
