package dev.warren.rabbit.inprocess;

import com.rabbitmq.client.AMQP;

/** An error for which a broker closes the channel. Its text is RabbitMQ's, which Warren reads. */
final class Refusal extends Exception {
  private static final long serialVersionUID = 1L;

  private final int code;

  private Refusal(int code, String text) {
    super(text, null, false, false);
    this.code = code;
  }

  static Refusal notFound(String kind, String name) {
    return new Refusal(AMQP.NOT_FOUND, "NOT_FOUND - no %s '%s' in vhost '/'".formatted(kind, name));
  }

  static Refusal precondition(String text) {
    return new Refusal(AMQP.PRECONDITION_FAILED, "PRECONDITION_FAILED - " + text);
  }

  static Refusal access(String text) {
    return new Refusal(AMQP.ACCESS_REFUSED, "ACCESS_REFUSED - " + text);
  }

  static Refusal locked(String queue) {
    return new Refusal(
        AMQP.RESOURCE_LOCKED,
        "RESOURCE_LOCKED - cannot obtain exclusive access to locked queue '%s' in vhost '/'"
            .formatted(queue));
  }

  static UnsupportedOperationException unsupported(String what) {
    return new UnsupportedOperationException(
        "the broker in this process does not have " + what + "; use RabbitMQ for that");
  }

  AMQP.Channel.Close close() {
    return new AMQP.Channel.Close.Builder().replyCode(code).replyText(getMessage()).build();
  }
}
