package dev.warren.it.kit;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** A built checkout of Warren, of today or of an earlier release, whose programs can be started. */
public final class Release {

  /** The system property that names a built checkout of an earlier release. */
  public static final String EARLIER = "warren.test.earlier";

  private final Path checkout;
  private final Path folder;
  private final String classPath;

  /** Unpacks the libraries of the checkout's worker into an empty folder. */
  public Release(Path checkout, Path folder) throws IOException {
    this.checkout = checkout;
    this.folder = folder;
    Path first = checkout.resolve("worker/target/warren-worker-app.jar");
    Path later = checkout.resolve("examples/demo-worker/target/warren-demo-worker.jar");
    List<String> entries = unpack(Files.exists(later) ? later : first, ".+\\.jar");
    if (!Files.exists(later)) { // that worker holds its own classes unpacked
      entries.add(checkout.resolve("worker/target/warren-worker.jar").toString());
    }
    entries.add(ProjectFiles.module("integration-tests/target/test-classes").toString());
    this.classPath = String.join(File.pathSeparator, entries);
  }

  private List<String> unpack(Path application, String names) throws IOException {
    List<String> libraries = new ArrayList<>();
    try (ZipFile jar = new ZipFile(application.toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().matches("BOOT-INF/lib/" + names)) {
          Path library = folder.resolve(Path.of(entry.getName()).getFileName());
          if (!Files.exists(library)) {
            try (InputStream content = jar.getInputStream(entry)) {
              Files.copy(content, library);
            }
          }
          libraries.add(library.toString());
        }
      }
    }
    return libraries;
  }

  /** Starts a class of these tests with this release as its library. */
  public AppProcess start(String name, Class<?> main, Map<String, String> settings) {
    return new AppProcess(name, List.of("-cp", classPath, main.getName()), settings) {};
  }

  /** As {@link #start}, with the release's warren-jdbc and what that needs for PostgreSQL. */
  public AppProcess startWithDatabase(String name, Class<?> main, Map<String, String> settings)
      throws IOException {
    return startWith(WorkerProcess.Spec.JDBC_LIBRARIES.pattern(), name, main, settings);
  }

  /** As {@link #startWithDatabase}, with the release's engine as well. */
  public AppProcess startWithEngine(String name, Class<?> main, Map<String, String> settings)
      throws IOException {
    String libraries =
        "(.*(validat|health).*|(warren-engine|flyway|classmate|hibernate|jboss|tomcat-embed-el)-.*|%s)";
    return startWith(libraries.formatted(WorkerProcess.Spec.JDBC_LIBRARIES), name, main, settings);
  }

  private AppProcess startWith(
      String libraries, String name, Class<?> main, Map<String, String> settings)
      throws IOException {
    List<String> entries = unpack(producer(), libraries);
    entries.add(checkout.resolve("jdbc/target/classes").toString());
    entries.add(classPath);
    String all = String.join(File.pathSeparator, entries);
    return new AppProcess(name, List.of("-cp", all, main.getName()), settings) {};
  }

  private Path producer() {
    return checkout.resolve("producer/target/warren-producer-app.jar");
  }

  /** Starts this release's producer. */
  public AppProcess startProducer(String name, Map<String, String> settings) {
    return new AppProcess(name, List.of("-jar", producer().toString()), settings) {};
  }
}
