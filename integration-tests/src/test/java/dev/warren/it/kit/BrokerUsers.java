package dev.warren.it.kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The users of the compose stack, from the file that it makes them of, on a test's broker: in a
 * virtual host of the test's own, where Warren's queues have the names that the permissions name.
 *
 * <p>Whatever its version, the broker follows the rule of 4.2.7 and 4.3.1: a passive declare needs
 * one permission on its queue.
 */
public final class BrokerUsers implements AutoCloseable {

  private static final Path FILE = ProjectFiles.module("compose/broker-permissions.json");
  private static final String PASSWORD = "their-password";

  /** Users outlast their virtual host, and several classes use one broker. */
  private static final Set<Account> MADE = ConcurrentHashMap.newKeySet();

  private record Account(TestBroker broker, String name) {}

  private final TestBroker broker;
  private final String virtualHost = TestBroker.uniqueName("users");
  private final Map<String, AmqpProxy> proxies = new HashMap<>();
  private final Set<String> refused = ConcurrentHashMap.newKeySet();

  private BrokerUsers(TestBroker broker) {
    this.broker = broker;
  }

  /** Makes a virtual host, and the users if the broker lacks them. */
  public static BrokerUsers on(TestBroker broker) {
    BrokerUsers users = new BrokerUsers(broker);
    JsonNode definitions = new JsonMapper().readTree(FILE.toFile());
    broker.addVirtualHost(users.virtualHost);
    for (JsonNode user : definitions.required("users")) {
      Account account = new Account(broker, text(user, "name"));
      if (!MADE.contains(account)) {
        broker.addAccount(account.name(), PASSWORD);
        MADE.add(account);
      }
    }
    for (JsonNode granted : definitions.required("permissions")) {
      broker.grant(
          users.virtualHost,
          text(granted, "user"),
          text(granted, "configure"),
          text(granted, "write"),
          text(granted, "read"));
      users.proxies.put(
          text(granted, "user"),
          new AmqpProxy(broker).toBroker(AmqpProxy.changing(one -> users.judged(one, granted))));
    }
    return users;
  }

  /** Makes a passive declare without a permission an ordinary one, which every broker refuses. */
  private AmqpProxy.Frame judged(AmqpProxy.Frame frame, JsonNode granted) {
    if (!frame.is(AmqpProxy.Method.QUEUE_DECLARE)) {
      return frame;
    }
    String queue = frame.shortString(6);
    char[] payload = frame.text().toCharArray();
    int flags = 7 + payload[6];
    boolean isPassive = (payload[flags] & 1) == 1;
    if (!isPassive
        || Stream.of("configure", "write", "read")
            .anyMatch(right -> Pattern.compile(text(granted, right)).matcher(queue).find())) {
      return frame;
    }
    refused.add(text(granted, "user") + " " + queue);
    payload[flags] = 2; // durable
    return frame.with(new String(payload));
  }

  /** User and queue of each passive declare that was refused so far. */
  public Set<String> refusedPassiveDeclares() {
    return Set.copyOf(refused);
  }

  /** The name of the virtual host. */
  public String virtualHost() {
    return virtualHost;
  }

  private static String text(JsonNode object, String field) {
    return object.required(field).asString();
  }

  /** Where one of the users connects to. */
  public String uri(String user) {
    return proxies.get(user).before(broker.uri(user, PASSWORD)) + "/" + virtualHost;
  }

  /** Messages of a queue, with those that somebody holds; 0 if there is no such queue. */
  public long messages(String queue) {
    return broker.messages(virtualHost, queue);
  }

  /** Removes the virtual host, with all that is in it. */
  @Override
  public void close() {
    broker.deleteVirtualHost(virtualHost);
    try {
      for (AmqpProxy proxy : proxies.values()) {
        proxy.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
