package dev.warren.cli.up;

import dev.warren.cli.exit.CliException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the stack's broker: a private node of an installed {@code rabbitmq-server}, or else a
 * container. Without either, installs the distribution's package, as root on Debian or Ubuntu. The
 * last resort is the embedded broker.
 */
record Brokers(Checkout checkout, Ports ports, Log log) {

  private static final Path POLICY = Path.of("/usr/sbin/policy-rc.d");

  /**
   * Returns the broker that the options ask for. Without any RabbitMQ, that is the embedded one.
   *
   * @throws CliException if this machine has no RabbitMQ, and the options or the data need one
   */
  StackBroker choose(UpOptions options) throws IOException, InterruptedException {
    if (options.isEmbedded) {
      log.say("the broker is embedded in the producer (--embedded)");
      return new EmbeddedBroker();
    }
    if (options.broker != null) {
      return GivenBroker.at(options.broker, log);
    }
    Optional<OwnBroker> own = own(options.amqpPort);
    if (own.isPresent()) {
      return own.get();
    }
    String needsRabbit = options.optionOfRabbit();
    if (needsRabbit != null) {
      throw missing(needsRabbit + " needs one");
    }
    // Tasks may wait in that broker, and its clients expect it back.
    if (!checkout.read(OwnBroker.PORT, "").isEmpty()) {
      throw missing("an earlier run had one (--embedded runs without it)");
    }
    log.say("neither RabbitMQ nor Docker is here, so the broker is embedded in the producer");
    return new EmbeddedBroker();
  }

  static CliException missing(String whyNeeded) {
    return CliException.failure(
        "no RabbitMQ here, but %s. %s".formatted(whyNeeded, EmbeddedBroker.howToGetRabbit()));
  }

  /**
   * Returns the RabbitMQ to start; nothing if this machine has none and none can be installed.
   *
   * @param port the port it should use; 0 for that of the last run
   */
  Optional<OwnBroker> own(int port) throws IOException, InterruptedException {
    if (PrivateNode.installed().isEmpty()) {
      if (ContainerBroker.isAvailable(log)) {
        return Optional.of(new ContainerBroker(port, checkout, ports, log));
      }
      if (Machine.isDebian() && Machine.isRoot()) {
        Runnable end = log.phase(() -> "installing RabbitMQ");
        try {
          install();
        } catch (CliException e) {
          log.say("%s", String.valueOf(e.getMessage()));
        } finally {
          end.run();
        }
      }
    }
    return PrivateNode.installed()
        .map(server -> new PrivateNode(server, port, checkout, ports, log));
  }

  /**
   * Installs the package. It would start a system service with a guest account, now and at every
   * boot. A policy prevents that during the installation.
   */
  private void install() throws IOException, InterruptedException {
    log.say(
        "no broker here: installing the package rabbitmq-server (its system service is not started)");
    Path earlier = POLICY.resolveSibling("policy-rc.d.before-warren");
    boolean hadPolicy = Files.exists(POLICY);
    if (hadPolicy) {
      Files.move(POLICY, earlier, StandardCopyOption.REPLACE_EXISTING);
    }
    try {
      Files.writeString(POLICY, "#!/bin/sh\nexit 101\n");
      Files.setPosixFilePermissions(POLICY, PosixFilePermissions.fromString("rwxr-xr-x"));
      apt(List.of("apt-get", "-q", "update"));
      apt(List.of("apt-get", "-q", "install", "-y", "--no-install-recommends", "rabbitmq-server"));
    } finally {
      Files.deleteIfExists(POLICY);
      if (hadPolicy) {
        Files.move(earlier, POLICY);
      }
    }
    if (Files.isDirectory(Path.of("/run/systemd/system"))) {
      Machine.output("systemctl", "disable", "rabbitmq-server");
    }
  }

  private void apt(List<String> command) throws IOException, InterruptedException {
    Path output = checkout.file("apt.log");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("DEBIAN_FRONTEND", "noninteractive");
    // apt-get ignores Ctrl-C, and the policy must stay until it has ended.
    int status = builder.start().onExit().join().exitValue();
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (status != 0) {
      throw CliException.failure(
          String.join(" ", command) + " failed; " + checkout.shown("apt.log") + " says why");
    }
  }
}
