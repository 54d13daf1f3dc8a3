package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.WarrenSettings;
import dev.warren.autoconfigure.ApplicationSettings;
import dev.warren.engine.ClientPermissions;
import dev.warren.engine.GroupProperties;
import dev.warren.engine.ObserveProperties;
import dev.warren.engine.ProducerProperties;
import dev.warren.engine.ReviewProperties;
import dev.warren.engine.TaskProperties;
import dev.warren.engine.embed.EngineSettings;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.ProjectFiles;
import dev.warren.jdbc.JdbcSettings;
import dev.warren.producer.embed.EmbeddedConsoleSettings;
import dev.warren.producer.security.SecuritySettings;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.autoconfigure.RehearsalProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The metadata of {@code warren.*} for IDEs, and docs/reference/configuration.md, which is made
 * from it. {@code -Dwarren.test.write-docs=true} writes the page.
 */
@Tag(Ci.MAIN_JOB)
@Tag(Ci.IN_PROCESS)
class ConfigurationPageTest {

  private static final Path PAGE = ProjectFiles.module("docs/reference/configuration.md");
  private static final Pattern DEFAULT = Pattern.compile("(?s)(.*?)\\s*Default: (.*)");

  private static final String HEAD =
      """
      # Configuration

      `ConfigurationPageTest` makes this page from the metadata that IDEs show.

      Set a property in `application.properties`, as `--name=value`, or as an environment
      variable: `warren.worker.concurrency` becomes `WARREN_WORKER_CONCURRENCY`. An unknown property stops the start.
      """;

  private static final String QUEUES =
      """

      Each queue of `warren.queues` has these settings. If none is set, Warren uses an
      existing queue as it is, and declares a missing one as classic and unbounded.

      | property | type | |
      | --- | --- | --- |
      | `warren.queues.<name>.max-length` | integer | how many tasks may wait |
      | `warren.queues.<name>.default-max-length` | integer | the bound of a new queue, if `max-length` is absent; an existing queue keeps its own |
      | `warren.queues.<name>.type` | `classic` or `quorum` | the type of the queue |
      | `warren.queues.<name>.max-priority` | integer | the highest priority, 1 to 255; classic queues only |
      """;

  private static final String LIMITS =
      """

      Each [limit](../how-to/flow-control.md#limits) of `warren.limits` has these settings, in a producer or an embedded engine. Each
      may be left out.

      | property | type | |
      | --- | --- | --- |
      | `warren.limits.<name>.concurrent` | integer | how many tasks may be admitted at a time; 0 pauses |
      | `warren.limits.<name>.rate` | text | how many may start in a time, as `100/s`, `5/m` or `10/30s` |
      | `warren.limits.<name>.burst` | integer | how many may start at once, on top of the rate; by default no window exceeds the rate |
      | `warren.limits.<name>.per-key.concurrent`, `.rate`, `.burst` | | the same for each key |
      """;

  /** The modules with settings, in the order of the page. */
  private enum Module {
    COMMON(
        "Clients, workers and producers",
        "warren",
        QUEUES,
        WarrenSettings.class,
        ApplicationSettings.class),
    WORKER("Workers", "warren.worker", "", WorkerProperties.class, RehearsalProperties.class),
    PRODUCER(
        "Producers",
        "warren.producer",
        "| `warren.producer.data` | path | ./warren-data | the folder of the embedded database; unused if spring.datasource.url is set. |\n"
            + LIMITS,
        ProducerProperties.class,
        ClientPermissions.class,
        GroupProperties.class,
        ObserveProperties.class,
        ReviewProperties.class,
        TaskProperties.class,
        SecuritySettings.class),
    JDBC("The outbox and once", "warren.jdbc", "", JdbcSettings.class),
    ENGINE("An engine inside an application", "warren.engine", "", EngineSettings.class),
    CONSOLE("A console inside an application", "warren.console", "", EmbeddedConsoleSettings.class);

    private final String title;
    private final String prefix;
    private final String more;
    private final List<Class<?>> types;

    Module(String title, String prefix, String more, Class<?>... types) {
      this.title = title;
      this.prefix = prefix;
      this.more = more;
      this.types = List.of(types);
    }
  }

  private record Property(String name, String type, String about, Optional<Object> value) {

    private Matcher parts() {
      Matcher parts = DEFAULT.matcher(about);
      assertThat(parts.matches()).as("'%s' of %s has a default", about, name).isTrue();
      return parts;
    }

    private String row() {
      Matcher parts = parts();
      return "| `%s` | %s | %s | %s |"
          .formatted(name, type, escaped(parts.group(2)), escaped(parts.group(1)));
    }

    private static String escaped(String text) {
      return text.replaceAll("\\s+", " ").replace("|", "\\|").replace("*", "\\*");
    }
  }

  @Test
  void everyPropertyHasADescriptionAndADefaultWithoutMarkup() throws IOException {
    for (Module module : Module.values()) {
      assertThat(properties(module)).isNotEmpty();
      for (Property property : properties(module)) {
        assertThat(property.parts().group(1)).as(property.name).isNotBlank();
        assertThat(property.about).as(property.name).doesNotContain("{@", "<", "&");
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void theDefaultsInTheMetadataAreThoseOfTheCode(Module module) throws IOException {
    Map<String, Object> defaults = new LinkedHashMap<>();
    properties(module)
        .forEach(property -> property.value.ifPresent(value -> defaults.put(property.name, value)));
    Binder given = new Binder(new MapConfigurationPropertySource(defaults));
    Binder nothing = new Binder(new MapConfigurationPropertySource(Map.of()));

    for (Class<?> type : module.types) {
      assertThat((Object) given.bindOrCreate(module.prefix, type))
          .isEqualTo(nothing.bindOrCreate(module.prefix, type));
    }
  }

  @Test
  void thePageIsMadeFromTheMetadata() throws IOException {
    String page = page();
    if (Boolean.getBoolean("warren.test.write-docs")) {
      Files.writeString(PAGE, page);
    }

    assertThat(PAGE)
        .as("run ./warren test -Dit.test=ConfigurationPageTest -Dwarren.test.write-docs=true")
        .content()
        .isEqualTo(page);
  }

  private static String page() throws IOException {
    StringBuilder page = new StringBuilder(HEAD);
    for (Module module : Module.values()) {
      page.append("\n## ").append(module.title).append("\n\n");
      page.append("| property | type | default | |\n| --- | --- | --- | --- |\n");
      properties(module).forEach(property -> page.append(property.row()).append('\n'));
      page.append(module.more);
    }
    return page.toString();
  }

  private static List<Property> properties(Module module) throws IOException {
    if (List.of(Module.COMMON, Module.WORKER, Module.JDBC).contains(module)) {
      return properties(module.name().toLowerCase(Locale.ROOT));
    }
    List<Property> all = properties("producer");
    all.addAll(properties("engine"));
    all.removeIf(property -> !property.name.startsWith(module.prefix));
    all.sort(Comparator.comparing(Property::name));
    return all;
  }

  private static List<Property> properties(String folder) throws IOException {
    Path file =
        ProjectFiles.module(folder + "/target/classes/META-INF/spring-configuration-metadata.json");

    List<Property> all = new ArrayList<>();
    for (JsonNode node : JsonMapper.shared().readTree(Files.readString(file)).path("properties")) {
      JsonNode value = node.path("defaultValue");
      all.add(
          new Property(
              node.path("name").asString(),
              type(node.path("type").asString()),
              node.path("description").asString(""),
              value.isMissingNode()
                  ? Optional.empty()
                  : Optional.of(JsonMapper.shared().convertValue(value, Object.class))));
    }
    return all;
  }

  private static String type(String java) {
    String name = java.replaceAll("<.*", "").replaceAll(".*\\.", "");
    return switch (name) {
      case "Duration" -> "duration";
      case "Integer" -> "integer";
      case "Double" -> "number";
      case "Boolean" -> "boolean";
      case "DataSize", "MemorySize" -> "size";
      case "List", "Set" -> "list";
      case "Map" -> "map";
      case "Path" -> "path";
      case "ZoneId" -> "time zone";
      case "Isolation" -> "`thread` or `process`";
      case "CeleryProperties$Results" -> "`json`, `typed` or `text`";
      case "RehearsalProperties$Rehearse" -> "`off`, `before-start` or `only`";
      case "QueueType" -> "`classic` or `quorum`";
      case "ObserveProperties$Observe" -> "`off`, `workers` or `tasks`";
      default -> "text";
    };
  }
}
