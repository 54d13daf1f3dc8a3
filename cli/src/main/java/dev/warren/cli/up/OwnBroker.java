package dev.warren.cli.up;

import dev.warren.cli.up.StackProcess.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/**
 * A broker that belongs to a checkout. Its account and its port are made once, and live as long as
 * its data, so that clients of an earlier run find it again.
 */
abstract class OwnBroker implements StackBroker {

  static final String PORT = "broker/amqp-port";

  final Checkout checkout;
  final Ports ports;
  final Log log;
  final String stackId;
  final String user;
  final String password;
  private final int givenPort;
  int port;

  OwnBroker(int givenPort, Checkout checkout, Ports ports, Log log) {
    this.givenPort = givenPort;
    this.checkout = checkout;
    this.ports = ports;
    this.log = log;
    this.stackId = checkout.once("stack-id", 4);
    String account = checkout.read("credentials", "");
    if (account.isEmpty()) {
      account = "warren-" + stackId + " " + Checkout.random(16);
      checkout.write("credentials", account);
    }
    this.user = account.substring(0, account.indexOf(' '));
    this.password = account.substring(account.indexOf(' ') + 1);
    this.port = Integer.parseInt(checkout.read(PORT, "0"));
  }

  /** Chooses the port: the given one, or that of the last run if it is free. */
  void choosePort() throws IOException {
    int last = givenPort == 0 ? port : givenPort;
    if (last != 0 && Ports.isTaken(last)) {
      log.say(
          "port %d is taken by %s: the broker gets another one", last, Machine.listenerOn(last));
      last = 0;
    }
    port = last == 0 ? ports.next() : ports.reserve(last);
    Files.createDirectories(checkout.file("broker"));
    checkout.write(PORT, String.valueOf(port));
  }

  /** Returns the broker's process as a service, which is ready once it has started and listens. */
  Service service(Launch launch, BrokerLog brokerLog, Runnable beforeEachStart) {
    return new Service(
        "broker",
        () -> {
          beforeEachStart.run();
          brokerLog.starting();
          return StackProcess.start("broker", launch, brokerLog);
        },
        () -> brokerLog.isStarted() && Ports.isTaken(port),
        "Tasks wait until it is back. ",
        log);
  }

  @Override
  public String uri() {
    return "amqp://%s:%s@127.0.0.1:%d".formatted(user, password, port);
  }

  /** Returns the command that runs {@code rabbitmqctl} for this broker. */
  abstract ProcessBuilder ctl(List<String> arguments);
}
