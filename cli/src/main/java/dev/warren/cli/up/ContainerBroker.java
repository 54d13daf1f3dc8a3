package dev.warren.cli.up;

import dev.warren.cli.up.StackProcess.Launch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A container of the official image. Its data are in a volume of the same name. */
final class ContainerBroker extends OwnBroker {

  private static final String IMAGE = image();

  private final String name;

  ContainerBroker(int givenPort, Checkout checkout, Ports ports, Log log) {
    super(givenPort, checkout, ports, log);
    this.name = "warren-" + stackId;
  }

  /**
   * An image with the floating tag is kept: it may have written a volume that an older version
   * cannot open.
   */
  private static String image() {
    String floating = "rabbitmq:4-management";
    return Machine.find("docker").isPresent()
            && Machine.output("docker", "image", "inspect", floating).isPresent()
        ? floating
        : "rabbitmq:4.3-management";
  }

  /** Whether a Docker engine answers and has the image, or can fetch it. */
  static boolean isAvailable(Log log) {
    if (Machine.find("docker").isEmpty() || Machine.output("docker", "version").isEmpty()) {
      return false;
    }
    if (Machine.output("docker", "image", "inspect", IMAGE).isPresent()) {
      return true;
    }
    log.say("fetching the image %s", IMAGE);
    try {
      boolean fetched =
          new ProcessBuilder("docker", "pull", "--quiet", IMAGE)
                  .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                  .redirectError(ProcessBuilder.Redirect.DISCARD)
                  .start()
                  .waitFor()
              == 0;
      if (!fetched) {
        log.say("Docker answers, but has no %s", IMAGE);
      }
      return fetched;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public List<Service> prepare() throws IOException {
    clean();
    choosePort();
    checkout.write(
        "broker.env",
        "RABBITMQ_DEFAULT_USER=%s\nRABBITMQ_DEFAULT_PASS=%s".formatted(user, password));
    BrokerLog brokerLog = new BrokerLog(checkout.file("log/broker.log"), log);
    log.say("the broker is a container of %s (name and data volume: %s)", IMAGE, name);
    return List.of(service(new Launch(command(), System.getenv(), false), brokerLog, this::clean));
  }

  /** The host name stays the same, because the node files its data under it. */
  private List<String> command() {
    return List.of(
        "docker",
        "run",
        "--rm",
        "--name",
        name,
        "--hostname",
        "warren",
        "--env-file",
        checkout.file("broker.env").toString(),
        "--publish",
        "127.0.0.1:" + port + ":5672",
        "--volume",
        name + ":/var/lib/rabbitmq",
        IMAGE);
  }

  /** Removes a container that an earlier {@code docker run} has left. */
  @Override
  public void clean() {
    Machine.output("docker", "rm", "--force", name);
  }

  @Override
  public String howToEmpty() {
    return "docker volume rm " + name;
  }

  @Override
  public ProcessBuilder ctl(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of("docker", "exec", name, "rabbitmqctl"));
    command.addAll(arguments);
    return new ProcessBuilder(command).inheritIO();
  }
}
