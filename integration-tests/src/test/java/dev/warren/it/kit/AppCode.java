package dev.warren.it.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.cli.up.ExtractedJar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/**
 * The packaged applications, extracted and with an archive of their classes. The archive comes from
 * a run with a broker and a task, so it has more classes than that of {@code ./warren up}.
 */
final class AppCode {

  private static final String TASK = "text.word_count";
  private static final Set<Integer> EXIT_CODES_OF_SIGTERM = Set.of(0, 143);

  private static final Map<AppJar, ExtractedJar> KNOWN = new EnumMap<>(AppJar.class);

  private AppCode() {}

  /** The code of worker, producer or shop; the first caller of a build waits some seconds. */
  static synchronized ExtractedJar of(AppJar app) {
    if (!KNOWN.containsKey(app)) {
      prepare(app);
    }
    return KNOWN.get(app);
  }

  /** Several JVMs run tests: the first one prepares, the others wait for its file lock. */
  private static void prepare(AppJar app) {
    Path apps = ProjectFiles.module("integration-tests/target/apps");
    try (FileChannel lock =
        FileChannel.open(
            Files.createDirectories(apps).resolve(app + ".lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE)) {
      lock.lock();
      ExtractedJar code = ExtractedJar.of(app.file(), apps.resolve(app.name()));
      KNOWN.put(app, code); // the training run asks for it
      // Tests choose among the libraries of the shop, so each choice has a ClassArchive.
      if (app != AppJar.EXAMPLE_SHOP && !Files.exists(code.archive())) {
        train(app, code.archive());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Runs the application in a virtual host of its own, where no test can notice it. */
  private static void train(AppJar app, Path archive) throws IOException, InterruptedException {
    String uri = TestBroker.shared().newVirtualHost();
    Path fresh = archive.resolveSibling(TestBroker.uniqueName("classes"));
    String option = "-XX:AOTCacheOutput=" + fresh;
    if (app == AppJar.PRODUCER) {
      trainProducer(uri, option);
    } else {
      trainWorker(uri, option);
    }
    Files.move(fresh, archive, StandardCopyOption.ATOMIC_MOVE);
  }

  private static void trainProducer(String uri, String option) {
    try (ProducerProcess producer = ProducerProcess.on(uri).jvm(option).startReady()) {
      TaskApi tasks = producer.tasks();
      tasks.get(tasks.accepted(TASK, "word"));
      stop(producer);
    }
  }

  private static void trainWorker(String uri, String option) throws InterruptedException {
    try (WorkerProcess worker = WorkerProcess.on(uri).jvm(option).startReady()) {
      try (Warren warren = Warren.connect(uri)) {
        warren.pool().apply(TaskRef.of(TASK, Integer.class), "word");
      }
      stop(worker);
    }
  }

  /** A JVM writes its archive when it exits. */
  private static void stop(AppProcess process) {
    process.sigterm();
    assertThat(process.awaitExit(Deadline.APP_START)).isIn(EXIT_CODES_OF_SIGTERM);
  }
}
