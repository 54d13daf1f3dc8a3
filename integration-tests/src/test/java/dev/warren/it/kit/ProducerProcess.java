package dev.warren.it.kit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A REST service. */
public final class ProducerProcess extends AppProcess implements TestProducer {

  private final Endpoints endpoints;

  private ProducerProcess(Spec spec) {
    super("producer", spec.program(), spec.settings);
    this.endpoints = Endpoints.on(spec.port, spec.managementPort);
  }

  /** A producer on a broker, on free ports. */
  public static Spec on(String uri) {
    return new Spec(uri);
  }

  @Override
  public Endpoints endpoints() {
    return endpoints;
  }

  /** Waits until it takes tasks. */
  public ProducerProcess awaitReady() {
    Deadline.await(
        "producer is ready",
        Deadline.APP_START,
        () -> {
          mustBeAlive();
          return isReady();
        });
    return this;
  }

  /** Waits until it answers, whether or not it takes tasks. */
  public ProducerProcess awaitLive() {
    Deadline.await(
        "producer is live",
        Deadline.APP_START,
        () -> {
          mustBeAlive();
          return management().answers("/actuator/health/liveness", 200);
        });
    return this;
  }

  /**
   * What to start a producer with. Started again, after the first process has ended, it has the
   * same ports and the same data: it is the same producer.
   */
  public static final class Spec extends AppProcess.Spec<Spec> {

    private final int port = FreePort.next();
    private final int managementPort = FreePort.next();
    private final Path ownData =
        LoggedProcess.folder().resolve(TestBroker.uniqueName("producer-data"));
    private String failAt = "";

    private Spec(String uri) {
      super(uri);
      set("server.port", port);
      set("management.server.port", managementPort);
      set("warren.producer.trust-localhost", true);
      data(ownData);
    }

    /** Keeps its H2 files in a folder; one of its own unless set otherwise. */
    public Spec data(Path folder) {
      return set("warren.producer.data", folder);
    }

    /** Keeps its data in this database, in place of H2 files of its own. */
    public Spec database(String url, String user, String password) {
      return set("spring.datasource.url", url)
          .set("spring.datasource.username", user)
          .set("spring.datasource.password", password);
    }

    /**
     * Lets it kill itself when it comes to a point for the so-manieth time; the points are those of
     * {@code dev.warren.engine.FailPoint}.
     */
    public Spec failAt(String point, int hit) {
      failAt = point + ":" + hit;
      return this;
    }

    /** Lets it live. */
    public Spec failNowhere() {
      failAt = "";
      return this;
    }

    /** Spares the producer its migration, unless the test has chosen a folder or a database. */
    private void prepareStore() {
      if (settings.containsValue(ownData.toString())
          && settings.keySet().stream().noneMatch(name -> name.startsWith("spring.datasource."))) {
        MigratedStore.copyTo(ownData);
      }
    }

    private List<String> program() {
      List<String> program = new ArrayList<>(jvmOptions);
      program.add("-Dwarren.fail-at=" + failAt);
      program.addAll(AppProcess.jar(AppJar.PRODUCER));
      return program;
    }

    @Override
    public ProducerProcess start() {
      prepareStore();
      return new ProducerProcess(this);
    }

    /** Starts the process and waits until it takes tasks. */
    public ProducerProcess startReady() {
      ProducerProcess producer = start();
      try {
        return producer.awaitReady();
      } catch (RuntimeException | Error e) {
        producer.close();
        throw e;
      }
    }

    @Override
    public EmbeddedProducer startEmbedded() {
      prepareStore();
      return EmbeddedApp.ready(new EmbeddedProducer(Endpoints.on(port, managementPort), settings));
    }

    @Override
    Spec self() {
      return this;
    }
  }
}
