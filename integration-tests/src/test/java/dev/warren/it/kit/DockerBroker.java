package dev.warren.it.kit;

import com.github.dockerjava.api.DockerClient;
import java.io.IOException;
import java.util.List;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.rabbitmq.RabbitMQContainer;
import org.testcontainers.utility.DockerImageName;

/** RabbitMQ in a container. Its port on the host is chosen here, so that a restart keeps it. */
final class DockerBroker implements TestBroker {

  static final DockerImageName IMAGE =
      DockerImageName.parse(
          System.getProperty("warren.test.rabbitmq-image", "rabbitmq:4.3-management"));
  private static final int AMQP = 5672;
  private static final int STOP_SECONDS = 30;

  private final int port = FreePort.next();
  private final RabbitMQContainer container;
  private final DockerClient docker;

  /** Of a container that was not started yet. */
  DockerBroker(RabbitMQContainer container) {
    this.container = container.withAdminUser(USER).withAdminPassword(PASSWORD);
    container.withStartupTimeout(Deadline.BROKER_START);
    container.withEnv("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", ERLANG_OPTIONS);
    container.withEnv("RABBITMQ_CTL_ERL_ARGS", ERLANG_OPTIONS);
    container.withCopyToContainer(Transferable.of("[]."), "/etc/rabbitmq/enabled_plugins");
    this.docker = container.getDockerClient();
    container.setPortBindings(List.of("127.0.0.1:" + port + ":" + AMQP));
  }

  static TestBroker started(String moreConfiguration) {
    RabbitMQContainer container = new RabbitMQContainer(IMAGE);
    container.withCopyToContainer(
        Transferable.of(moreConfiguration), "/etc/rabbitmq/conf.d/90-test.conf");
    DockerBroker broker = new DockerBroker(container);
    broker.launch();
    return broker;
  }

  /** The first start: makes the container. */
  void launch() {
    ClassCosts.countStart("broker");
    container.start();
  }

  @Override
  public int port() {
    return port;
  }

  @Override
  public String ctl(String... arguments) {
    ClassCosts.countStart("rabbitmqctl");
    String[] command = new String[arguments.length + 2];
    command[0] = "rabbitmqctl";
    command[1] = "--quiet";
    System.arraycopy(arguments, 0, command, 2, arguments.length);
    try {
      ExecResult result = container.execInContainer(command);
      if (result.getExitCode() != 0) {
        throw new IllegalStateException(
            String.join(" ", command) + ": " + result.getStdout() + result.getStderr());
      }
      return result.getStdout();
    } catch (IOException e) {
      throw new IllegalStateException(String.join(" ", command), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(String.join(" ", command), e);
    }
  }

  @Override
  public void stop() {
    docker.stopContainerCmd(container.getContainerId()).withTimeout(STOP_SECONDS).exec();
  }

  @Override
  public void start() {
    ClassCosts.countStart("broker");
    docker.startContainerCmd(container.getContainerId()).exec();
    Deadline.await("broker answers on port " + port, Deadline.BROKER_START, this::answers);
  }

  private boolean answers() {
    return PlainAmqp.answers(uri());
  }

  @Override
  public void kill9() {
    docker.killContainerCmd(container.getContainerId()).withSignal("SIGKILL").exec();
  }

  @Override
  public void freeze() {
    docker.pauseContainerCmd(container.getContainerId()).exec();
  }

  @Override
  public void thaw() {
    docker.unpauseContainerCmd(container.getContainerId()).exec();
  }

  @Override
  public void close() {
    container.stop();
  }
}
