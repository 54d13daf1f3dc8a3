package dev.warren.cli.up;

import dev.warren.cli.exit.CliException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The broker of {@code --broker}, which runs already. */
final class GivenBroker implements StackBroker {

  private static final Pattern ADDRESS =
      Pattern.compile("(amqps?)://(?:[^@/]*@)?(\\[[^]]+]|[^:/?]+)(?::(\\d{1,5}))?(?:[/?].*)?");
  private static final int CONNECT_MILLIS = 10_000;

  private final String uri;
  private final Log log;

  private GivenBroker(String uri, Log log) {
    this.uri = uri;
    this.log = log;
  }

  /**
   * Creates the broker.
   *
   * @param given a URI, or several separated by commas; without a scheme, it is {@code amqp://}
   * @throws CliException if it is no address of a broker, or if nothing answers there
   */
  static GivenBroker at(String given, Log log) {
    String uri = normalized(given);
    GivenBroker broker = new GivenBroker(uri, log);
    if (uri.contains(",")) {
      log.say("using the brokers of --broker"); // any of them may be away
    } else {
      broker.requireAnswer();
    }
    return broker;
  }

  /**
   * Completes a URI. Clients disagree about {@code /%2F} and a bare {@code /}, so the default
   * virtual host is written as no path at all.
   */
  static String normalized(String given) {
    if (given.equals(EmbeddedBroker.URI)) {
      throw CliException.usage(
          "that stack is embedded, and no other process can reach its broker: start it with RabbitMQ");
    }
    String uri = given.contains("://") ? given : "amqp://" + given;
    if (!uri.matches("amqps?://.+")) {
      throw CliException.usage(
          "--broker must be a URI such as amqp://user:password@host:5672/vhost");
    }
    return uri.replaceAll("/(%2[Ff])?(?=,|$)", "");
  }

  private void requireAnswer() {
    Matcher address = ADDRESS.matcher(uri);
    if (!address.matches()) {
      throw CliException.usage(
          "--broker must be a URI such as amqp://user:password@host:5672/vhost");
    }
    String host = address.group(2).replaceAll("[\\[\\]]", "");
    int standard = address.group(1).equals("amqps") ? 5671 : 5672;
    int port = address.group(3) == null ? standard : Integer.parseInt(address.group(3));
    if (port < 1 || port > 65_535) {
      throw CliException.usage("the port of --broker must be from 1 to 65535: " + port);
    }
    InetSocketAddress where = new InetSocketAddress(host, port);
    if (where.isUnresolved()) {
      throw CliException.failure("there is no host " + host + ", as far as this machine knows");
    }
    try (Socket socket = new Socket()) {
      socket.connect(where, CONNECT_MILLIS);
      log.say("using the broker at %s:%d", host, port);
    } catch (SocketTimeoutException e) {
      throw CliException.failure(
          "no answer from %s:%d within 10 s. Does a firewall let this machine through?"
              .formatted(host, port));
    } catch (IOException e) {
      throw CliException.failure(
          "no broker answers at %s:%d (%s). Is RabbitMQ running there?"
              .formatted(host, port, e.getMessage()));
    }
  }

  @Override
  public String uri() {
    return uri;
  }
}
