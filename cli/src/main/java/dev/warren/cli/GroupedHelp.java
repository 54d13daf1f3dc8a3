package dev.warren.cli;

import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the commands of {@code warren --help} by what they are for. */
final class GroupedHelp implements IHelpSectionRenderer {

  /** Each heading stands before the command of this name. */
  private static final Map<String, String> HEADINGS =
      Map.of(
          "up", "Run Warren:",
          "task", "Work with tasks:",
          "queue", "Steer:",
          "top", "Find a problem:",
          "key", "Set up:");

  @Override
  public String render(Help help) {
    StringBuilder text = new StringBuilder();
    help.subcommands()
        .forEach((name, command) -> {
          if (HEADINGS.containsKey(name)) {
            text.append(help.createHeading("%n" + HEADINGS.get(name) + "%n"));
          }
          text.append("  %-12s %s%n".formatted(name, summary(command)));
        });
    return text.toString();
  }

  /** Picocli's own commands have their summary in a header. */
  private static String summary(Help command) {
    UsageMessageSpec usage = command.commandSpec().usageMessage();
    return usage.header().length > 0 ? usage.header()[0] : usage.description()[0];
  }
}
