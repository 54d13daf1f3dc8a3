package dev.warren.it.kit;

import java.util.UUID;

/**
 * A real RabbitMQ: a container where a Docker engine answers, else a private node of the {@code
 * rabbitmq-server} that is installed.
 *
 * <p>The system property {@code warren.test.broker} chooses: {@code docker}, {@code local}, {@code
 * in-process} or {@code auto}, the default. Where {@code auto} finds neither, a test is skipped
 * with a line that says so; with the environment's {@code CI=true} it fails.
 */
public interface TestBroker extends TestServer {

  /** The user that {@link #uri()} names; may do everything. */
  String USER = "warren";

  /** Its password. */
  String PASSWORD = "warren-test";

  /**
   * Erlang's options for one of many nodes on a small machine. By default, every node binds its
   * first scheduler to the same processor.
   */
  String ERLANG_OPTIONS = "+stbt u +P 65536 +sbwt none +sbwtdcpu none +sbwtdio none";

  /**
   * The broker that all test classes of this JVM share: use queues of your own, and break nothing.
   */
  static TestBroker shared() {
    return isInProcess() ? InProcessTestBroker.ONLY : TestServers.BROKERS.shared();
  }

  /** Whether {@link #shared} is the broker in this JVM, and no RabbitMQ is to be started. */
  static boolean isInProcess() {
    return TestServers.isInProcess();
  }

  /** A running broker of the caller's own, to be stopped, killed, frozen and closed. */
  static TestBroker own() {
    return TestServers.BROKERS.own();
  }

  /** As {@link #own()}, with more lines for {@code rabbitmq.conf}. */
  static TestBroker own(String configuration) {
    return TestServers.BROKERS.own(
        () -> DockerBroker.started(configuration), () -> LocalBroker.started(configuration));
  }

  /** A name that no other test uses, for a queue, a virtual host or a user. */
  static String uniqueName(String prefix) {
    return prefix + "-" + UUID.randomUUID().toString().substring(0, 8);
  }

  /** Runs {@code rabbitmqctl} on the node and returns what it printed; throws if it fails. */
  String ctl(String... arguments);

  /** Where to connect to, in the default virtual host. */
  default String uri() {
    return uri(USER, PASSWORD);
  }

  /** As {@link #uri()}, for another user. */
  default String uri(String user, String password) {
    return "amqp://" + user + ":" + password + "@127.0.0.1:" + port();
  }

  /** Makes a user who may do everything in the default virtual host. */
  default void addUser(String user, String password) {
    ctl("add_user", user, password);
    ctl("set_permissions", "-p", "/", user, ".*", ".*", ".*");
  }

  /**
   * Makes a virtual host, in which no other test's workers and producers hear of each other; where
   * to connect to.
   */
  default String newVirtualHost() {
    String name = uniqueName("vhost");
    ctl("add_vhost", name);
    ctl("set_permissions", "-p", name, USER, ".*", ".*", ".*");
    return uri() + "/" + name;
  }

  /** Messages of a queue, unacknowledged ones included; 0 if there is no such queue. */
  default long messages(String virtualHost, String queue) {
    return ctl("list_queues", "-p", virtualHost, "name", "messages")
        .lines()
        .filter(line -> line.startsWith(queue + "\t"))
        .mapToLong(line -> Long.parseLong(line.substring(queue.length() + 1).strip()))
        .sum();
  }

  /** Stops and starts the node. */
  default void restart() {
    stop();
    start();
  }
}
