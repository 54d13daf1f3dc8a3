package dev.warren.it.kit;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.rabbit.StandIns;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.opentest4j.TestAbortedException;

/**
 * Brokers in the JVM of the tests, one for each virtual host, behind a port on which nothing
 * listens. A test that needs RabbitMQ's tools, its faults or another process is skipped.
 */
final class InProcessTestBroker implements TestBroker {
  static final InProcessTestBroker ONLY = new InProcessTestBroker();

  /** No test's server gets a port below 1024. */
  private static final int PORT = 9;

  private static final Pattern ADDRESS = Pattern.compile("@127\\.0\\.0\\.1:" + PORT + "\\b");

  private final Map<String, InProcessBroker> hosts = new ConcurrentHashMap<>();

  private InProcessTestBroker() {
    StandIns.choose((factory, addresses) ->
        addresses.isEmpty() ? factory : at(factory, addresses.get(0).getPort()));
  }

  /** The factory of the broker that has this port. */
  ConnectionFactory at(ConnectionFactory factory, int port) {
    return port != PORT
        ? factory
        : hosts.computeIfAbsent(factory.getVirtualHost(), name -> new InProcessBroker()).factory();
  }

  /** Skips the test if a program's command or environment names this broker. */
  static void refuseProcess(ProcessBuilder program) {
    refuse(program.command() + " " + program.environment().values());
  }

  static void refuse(String uri) {
    if (ADDRESS.matcher(uri).find()) {
      throw needsRabbit();
    }
  }

  static TestAbortedException needsRabbit() {
    return new TestAbortedException("this test needs RabbitMQ");
  }

  @Override
  public String newVirtualHost() {
    return uri() + "/" + TestBroker.uniqueName("vhost");
  }

  @Override
  public long messages(String virtualHost, String queue) {
    return hosts.get(virtualHost).queues(queue::equals).stream()
        .mapToLong(one -> one.ready() + one.unacknowledged())
        .sum();
  }

  @Override
  public String ctl(String... arguments) {
    throw needsRabbit();
  }

  @Override
  public int port() {
    return PORT;
  }

  @Override
  public void stop() {
    throw needsRabbit();
  }

  @Override
  public void start() {
    throw needsRabbit();
  }

  @Override
  public void kill9() {
    throw needsRabbit();
  }

  @Override
  public void freeze() {
    throw needsRabbit();
  }

  @Override
  public void thaw() {
    throw needsRabbit();
  }

  @Override
  public void close() {}
}
