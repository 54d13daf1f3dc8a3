package dev.warren.it.kit;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.ClassUtils;

/** The example shop, with those of its libraries that a test chooses. */
public final class ShopProcess extends AppProcess {
  private static final Pattern STARTED = Pattern.compile("Started \\w+Application");
  private static final Map<List<String>, ClassArchive> ARCHIVES = new ConcurrentHashMap<>();

  private final Rest rest;

  private ShopProcess(List<String> program, Map<String, String> settings) {
    super("shop", program, settings);
    this.rest = new Rest("http://127.0.0.1:" + settings.get("server.port"));
  }

  /**
   * Starts it on a free port, and does not wait.
   *
   * @param leftOut matches the names of the libraries that it lacks
   */
  public static ShopProcess start(Pattern leftOut, Map<String, String> settings)
      throws IOException {
    return start(
        "examples/shop/target/classes", "com.example.shop.ShopApplication", leftOut, settings);
  }

  /** As above, for an application of these tests that has the shop's libraries. */
  public static ShopProcess start(
      Class<?> main, Pattern leftOut, Map<String, String> settings, String... jvmOptions)
      throws IOException {
    return start(
        "integration-tests/target/test-classes", main.getName(), leftOut, settings, jvmOptions);
  }

  /** The shop has no driver for MySQL. */
  private static Stream<Path> driverFor(Map<String, String> settings) {
    return settings.getOrDefault("spring.datasource.url", "").startsWith("jdbc:mysql:")
        ? Stream.of(
            Path.of(
                URI.create(
                    ClassUtils.resolveClassName("com.mysql.cj.jdbc.Driver", null)
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toString())))
        : Stream.empty();
  }

  private static ShopProcess start(
      String classes,
      String main,
      Pattern leftOut,
      Map<String, String> settings,
      String... jvmOptions)
      throws IOException {
    List<String> jars;
    try (Stream<Path> libraries =
        Files.list(AppCode.of(AppJar.EXAMPLE_SHOP).jar().resolveSibling("lib"))) {
      jars =
          Stream.concat(libraries, driverFor(settings))
              .filter(jar -> !leftOut.matcher(jar.getFileName().toString()).matches())
              .map(Path::toString)
              .sorted()
              .toList();
    }
    Map<String, String> all = new HashMap<>(settings);
    all.put("server.port", String.valueOf(FreePort.next()));
    List<String> program = new ArrayList<>(List.of(jvmOptions));
    program.addAll(
        ARCHIVES.computeIfAbsent(jars, ClassArchive::new).jvmOptions(ProjectFiles.module(classes)));
    program.add(main);
    return new ShopProcess(program, all);
  }

  /** Waits until it has started. */
  public void awaitReady() {
    Deadline.await(
        "the shop has started",
        Deadline.APP_START,
        () -> {
          mustBeAlive();
          return isReady();
        });
  }

  /** Whether it has started. */
  public boolean isReady() {
    return STARTED.matcher(log()).find();
  }

  /** Its port. */
  public Rest rest() {
    return rest;
  }
}
