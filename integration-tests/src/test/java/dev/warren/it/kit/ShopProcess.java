package dev.warren.it.kit;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The example shop, with those of its libraries that a test chooses. */
public final class ShopProcess extends AppProcess {
  private static final Pattern STARTED = Pattern.compile("Started \\w+Application");

  private final Rest rest;

  private ShopProcess(List<String> program, Map<String, String> settings) {
    super("shop", program, settings);
    this.rest = new Rest("http://127.0.0.1:" + settings.get("server.port"));
  }

  /**
   * Starts it on a free port, and does not wait.
   *
   * @param folder takes its libraries
   * @param leftOut matches the names of the libraries that it lacks
   */
  public static ShopProcess start(Path folder, Pattern leftOut, Map<String, String> settings)
      throws IOException {
    return start(
        "examples/shop/target/classes",
        "com.example.shop.ShopApplication",
        folder,
        leftOut,
        settings);
  }

  /** As above, for an application of these tests that has the shop's libraries. */
  public static ShopProcess start(
      Class<?> main,
      Path folder,
      Pattern leftOut,
      Map<String, String> settings,
      String... jvmOptions)
      throws IOException {
    return start(
        "integration-tests/target/test-classes",
        main.getName(),
        folder,
        leftOut,
        settings,
        jvmOptions);
  }

  private static ShopProcess start(
      String classes,
      String main,
      Path folder,
      Pattern leftOut,
      Map<String, String> settings,
      String... jvmOptions)
      throws IOException {
    try (FileSystem jar = FileSystems.newFileSystem(AppJar.EXAMPLE_SHOP.file());
        Stream<Path> libraries = Files.list(jar.getPath("BOOT-INF/lib"))) {
      for (Path library : libraries.toList()) {
        String name = library.getFileName().toString();
        if (!leftOut.matcher(name).matches() && !Files.exists(folder.resolve(name))) {
          Files.copy(library, Files.createDirectories(folder).resolve(name));
        }
      }
    }
    Map<String, String> all = new HashMap<>(settings);
    all.put("server.port", String.valueOf(FreePort.next()));
    String classPath = ProjectFiles.module(classes) + File.pathSeparator + folder.resolve("*");
    List<String> program = new ArrayList<>(List.of(jvmOptions));
    program.addAll(List.of("-cp", classPath, main));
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
