package dev.warren.it.released;

import dev.warren.cli.Main;
import dev.warren.it.kit.ProjectFiles;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Documented settings, commands and options stay. {@code MetricsTest} says the same of metrics. */
class ReleasedNamesTest {

  /** The type of a map or list whose values have settings of their own. */
  private static final Pattern OF_RECORDS = Pattern.compile("(dev\\.warren[\\w.$]+)>");

  @Test
  void everyReleasedSettingIsStillRead() throws IOException, ClassNotFoundException {
    List<String> settings = new ArrayList<>();
    for (String module : List.of("common", "worker", "jdbc", "engine", "producer")) {
      Path metadata =
          ProjectFiles.module(
              module + "/target/classes/META-INF/spring-configuration-metadata.json");
      for (JsonNode property : JsonMapper.shared().readTree(metadata).path("properties")) {
        // A default in the additional metadata outlives its setting, but has no type.
        if (property.has("type")
            && !property.at("/deprecation/level").asString("").equals("error")) {
          addSetting(property, settings);
        }
      }
    }

    Baseline.assertAllKept("settings.txt", settings);
  }

  private static void addSetting(JsonNode property, List<String> settings)
      throws ClassNotFoundException {
    String name = property.path("name").asString();
    settings.add(name);
    Matcher values = OF_RECORDS.matcher(property.path("type").asString(""));
    if (values.find() && Class.forName(values.group(1)).isRecord()) {
      for (RecordComponent member : Class.forName(values.group(1)).getRecordComponents()) {
        settings.add(
            name + ".*." + member.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT));
      }
    }
  }

  @Test
  void everyReleasedCommandAndOptionIsStillKnown() throws IOException {
    List<String> words = new ArrayList<>();
    addWords("", Main.commandLine(), words);

    Baseline.assertAllKept("commands.txt", words);
  }

  private static void addWords(String before, CommandLine command, List<String> words) {
    command.getCommandSpec().optionsMap().keySet().forEach(option -> words.add(before + option));
    command
        .getSubcommands()
        .forEach((name, subcommand) -> {
          words.add(before + name);
          addWords(before + name + " ", subcommand, words);
        });
  }
}
