package dev.warren.rabbit.connection;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import dev.warren.WarrenException;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.logging.ErrorText;
import java.util.List;

/** Turns exceptions of the AMQP client into exceptions that say what to do. */
final class ConnectionFailures {

  private ConnectionFailures() {}

  /** Explains why a connection, or something on it, could not be opened. */
  static WarrenException explain(ConnectionFactory factory, List<Address> addresses, Throwable e) {
    String reason = ErrorText.of(e);
    if (e instanceof Exception failure && ChannelErrors.isRefused(failure)) {
      return new AccessRefusedException(
          "user '%s' lacks a permission on the broker: %s".formatted(factory.getUsername(), reason),
          e);
    }
    if (e instanceof AuthenticationFailureException
        || e instanceof PossibleAuthenticationFailureException
        || reason.contains("ACCESS_REFUSED")
        || reason.contains("NOT_ALLOWED")) {
      String remedy =
          reason.contains("connection limit")
              ? "raise max-connections, since each process needs two"
              : "check spring.rabbitmq.username, password and virtual-host, or the URI";
      return new AccessRefusedException(
          "the broker at %s refuses user '%s' on virtual host '%s': %s; %s"
              .formatted(
                  addresses, factory.getUsername(), factory.getVirtualHost(), reason, remedy),
          e);
    }
    return new BrokerUnavailableException(unreachable(addresses, ": " + reason), e);
  }

  /** With the default address, its user may not know that a broker is needed. */
  static String unreachable(List<Address> addresses, String reason) {
    boolean isDefault =
        addresses.equals(
            List.of(
                new Address(ConnectionFactory.DEFAULT_HOST, ConnectionFactory.DEFAULT_AMQP_PORT)));
    if (isDefault && System.getProperty("dev.warren.slot") != null) { // set for each child process
      return "the broker cannot be reached at "
          + addresses
          + reason
          + "; a child process does not inherit the broker's settings. Set SPRING_RABBITMQ_ADDRESSES, and name it in warren.worker.child.environment";
    }
    return "the broker cannot be reached at "
        + addresses
        + reason
        + (isDefault
            ? "; start RabbitMQ, name its address, or run in one process without it: warren.embedded=true, or Warren.local()"
            : "");
  }
}
