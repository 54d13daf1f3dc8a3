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
  private final String classPath;

  /** Unpacks the libraries of the checkout's worker into an empty folder. */
  public Release(Path checkout, Path folder) throws IOException {
    this.checkout = checkout;
    Path first = checkout.resolve("worker/target/warren-worker-app.jar");
    Path later = checkout.resolve("examples/demo-worker/target/warren-demo-worker.jar");
    List<String> entries = new ArrayList<>();
    try (ZipFile jar = new ZipFile((Files.exists(later) ? later : first).toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().matches("BOOT-INF/lib/[^/]+\\.jar")) {
          Path library = folder.resolve(Path.of(entry.getName()).getFileName());
          try (InputStream content = jar.getInputStream(entry)) {
            Files.copy(content, library);
          }
          entries.add(library.toString());
        }
      }
    }
    if (!Files.exists(later)) { // that worker holds its own classes unpacked
      entries.add(checkout.resolve("worker/target/warren-worker.jar").toString());
    }
    entries.add(ProjectFiles.module("integration-tests/target/test-classes").toString());
    this.classPath = String.join(File.pathSeparator, entries);
  }

  /** Starts a class of these tests with this release as its library. */
  public AppProcess start(String name, Class<?> main, Map<String, String> settings) {
    return new AppProcess(name, List.of("-cp", classPath, main.getName()), settings) {};
  }

  /** Starts this release's producer. */
  public AppProcess startProducer(String name, Map<String, String> settings) {
    String jar = checkout.resolve("producer/target/warren-producer-app.jar").toString();
    return new AppProcess(
        name, List.of("-Dwarren.producer.trust-localhost=true", "-jar", jar), settings) {};
  }
}
