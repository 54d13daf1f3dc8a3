package dev.warren.it.kit;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** A worker service. */
public final class WorkerProcess extends AppProcess {

  private static final AtomicInteger COUNT = new AtomicInteger();

  private final String name;
  private final Path readyFile;

  private WorkerProcess(String name, Path readyFile, List<String> program, Spec spec) {
    super(name, program, spec.settings);
    this.name = name;
    this.readyFile = readyFile;
  }

  /** A worker on a broker; two slots unless set otherwise. */
  public static Spec on(String uri) {
    return new Spec(uri);
  }

  /** The name in its replies. */
  public String name() {
    return name;
  }

  /** Whether it says that it is connected and consumes. */
  public boolean isReady() {
    return Files.exists(readyFile);
  }

  /** Waits until it is connected and consumes. */
  public WorkerProcess awaitReady() {
    Deadline.await(
        name + " is ready",
        Deadline.APP_START,
        () -> {
          mustBeAlive();
          return isReady();
        });
    return this;
  }

  /** What to start a worker with. */
  public static final class Spec extends AppProcess.Spec<Spec> {

    /** These take a seventh of a start, and no test can read them without a management port. */
    private static final String METERS =
        "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration,"
            + "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration";

    static final Pattern JDBC_LIBRARIES =
        Pattern.compile(
            "(spring-jdbc|spring-boot-(jdbc|sql|transaction|persistence)|HikariCP|postgresql)-\\d.*");

    private String name = "worker-" + COUNT.incrementAndGet();
    private String tasks = "dev.warren.demo";
    private Supplier<List<String>> program = () -> AppProcess.jar(AppJar.WORKER);

    private Spec(String uri) {
      super(uri);
      concurrency(2);
      childJvm();
    }

    /** Names the worker. */
    public Spec named(String workerName) {
      this.name = workerName;
      return this;
    }

    /** Sets how many tasks run at once. */
    public Spec concurrency(int slots) {
      return set("warren.worker.concurrency", slots);
    }

    /** Starts the JVMs of its children with these options, beside those of all tests. */
    public Spec childJvm(String... options) {

      return set("warren.worker.child.jvm-args", String.join(",", ShortLivedJvm.options(options)));
    }

    /** Starts another application in place of the demo worker. */
    public Spec running(AppJar jar) {
      this.program = () -> List.of("-jar", jar.file().toString());
      return this;
    }

    /**
     * Starts an application class of these tests with the packaged worker as a library, as an
     * application of a user does.
     */
    public Spec running(Class<?> application) {
      this.program = () -> AppProcess.main(application);
      this.tasks = application.getPackageName();
      return this;
    }

    /**
     * As {@link #running(Class)}, with warren-jdbc and a PostgreSQL in which it makes its tables.
     */
    public Spec runningOnPostgres(Class<?> application, String url) {
      running(application);
      this.program =
          () -> {
            List<String> words = AppProcess.main(application, JDBC_LIBRARIES);
            int classPath = words.indexOf("-cp") + 1;
            words.set(
                classPath,
                words.get(classPath)
                    + File.pathSeparator
                    + ProjectFiles.module("jdbc/target/classes"));
            return words;
          };
      return set("spring.datasource.url", url)
          .set("spring.datasource.username", TestPostgres.USER)
          .set("spring.datasource.password", TestPostgres.PASSWORD)
          .set("warren.jdbc.create-tables", true);
    }

    /** As {@link #running(Class)}, with the libraries that trace, and an address for the spans. */
    public Spec runningTraced(Class<?> application, SpanCollector spans) {
      running(application);
      this.program = () -> AppProcess.main(application, SpanCollector.LIBRARIES);
      spans.settings().forEach(this::set);
      return this;
    }

    /** As {@link #running(Class)}, with the classes inside of an executable jar. */
    public Spec runningPacked(Class<?> application) {
      running(application);
      this.program =
          () ->
              List.of(
                  "-cp",
                  AppJar.WORKER.file().toString(),
                  "-Dloader.path=" + ProjectFiles.module("integration-tests/target/test-classes"),
                  "-Dloader.main=" + application.getName(),
                  "org.springframework.boot.loader.launch.PropertiesLauncher");
      return this;
    }

    @Override
    public WorkerProcess start() {
      Path readyFile = LoggedProcess.folder().resolve(TestBroker.uniqueName("worker") + ".ready");
      set("warren.worker.name", name);
      set("warren.worker.ready-file", readyFile);
      if (settings.keySet().stream().noneMatch(setting -> setting.contains("management."))) {
        set("spring.autoconfigure.exclude", METERS);
      }
      List<String> command = new ArrayList<>(jvmOptions);
      command.addAll(program.get());
      return new WorkerProcess(name, readyFile, command, this);
    }

    /** Starts the process and waits until it is connected and consumes. */
    public WorkerProcess startReady() {
      WorkerProcess worker = start();
      try {
        return worker.awaitReady();
      } catch (RuntimeException | Error e) {
        worker.close();
        throw e;
      }
    }

    @Override
    public EmbeddedWorker startEmbedded() {
      return EmbeddedApp.ready(new EmbeddedWorker(name, tasks, settings));
    }

    @Override
    Spec self() {
      return this;
    }
  }
}
