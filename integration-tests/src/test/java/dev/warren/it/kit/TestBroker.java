package dev.warren.it.kit;

import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real RabbitMQ: a container where a Docker engine answers, else a private node of the {@code
 * rabbitmq-server} that is installed.
 *
 * <p>The system property {@code warren.test.broker} chooses: {@code docker}, {@code local}, {@code
 * none} or {@code auto}, the default. Where {@code auto} finds neither, a test is skipped with a
 * line that says so; with the environment's {@code CI=true} it fails.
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
    return TestServers.BROKERS.shared();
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

  /**
   * Evaluates Erlang expressions on the node, and returns the last value; throws if one fails. On a
   * private node this takes milliseconds, where {@link #ctl} takes a second of processor time.
   */
  default String eval(String expressions) {
    return ctl("eval", expressions + ".").strip();
  }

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
    addAccount(user, password);
    grant("/", user, ".*", ".*", ".*");
  }

  /** Makes a user without permissions. */
  default void addAccount(String user, String password) {
    administer("rabbit_auth_backend_internal:add_user", user, password);
  }

  /** Sets a user's permissions in a virtual host, as regular expressions. */
  default void grant(String virtualHost, String user, String configure, String write, String read) {
    administer(
        "rabbit_auth_backend_internal:set_permissions", user, virtualHost, configure, write, read);
  }

  /** Makes a virtual host in which nobody has permissions. */
  default void addVirtualHost(String name) {
    administer("rabbit_vhost:add", name);
  }

  /** Deletes a virtual host with its queues. */
  default void deleteVirtualHost(String name) {
    administer("rabbit_vhost:delete", name);
  }

  /** Calls one of the functions behind {@code rabbitmqctl}, which take the acting user last. */
  private void administer(String function, String... arguments) {
    eval(
        Stream.concat(Stream.of(arguments), Stream.of(USER))
            .map(text -> "<<\"" + text.replace("\\", "\\\\") + "\">>")
            .collect(Collectors.joining(", ", "ok = " + function + "(", ")")));
  }

  /**
   * Makes a virtual host, in which no other test's workers and producers hear of each other; where
   * to connect to.
   */
  default String newVirtualHost() {
    String name = uniqueName("vhost");
    addVirtualHost(name);
    grant(name, USER, ".*", ".*", ".*");
    return uri() + "/" + name;
  }

  /** Messages of a queue, unacknowledged ones included; 0 if there is no such queue. */
  default long messages(String virtualHost, String queue) {
    return Long.parseLong(
        eval(
            """
            case rabbit_amqqueue:lookup(rabbit_misc:r(<<"%s">>, queue, <<"%s">>)) of
              {ok, Queue} -> proplists:get_value(messages, rabbit_amqqueue:info(Queue, [messages]));
              {error, not_found} -> 0
            end\
            """
                .formatted(virtualHost, queue)));
  }

  /** Stops and starts the node. */
  default void restart() {
    stop();
    start();
  }
}
