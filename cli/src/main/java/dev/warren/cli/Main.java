package dev.warren.cli;

import dev.warren.cli.command.BulkCommands;
import dev.warren.cli.command.CompletionCommand;
import dev.warren.cli.command.DeadLetterCommands;
import dev.warren.cli.command.DoctorCommand;
import dev.warren.cli.command.GroupCommands;
import dev.warren.cli.command.LimitCommands;
import dev.warren.cli.command.NearestName;
import dev.warren.cli.command.QueueCommands;
import dev.warren.cli.command.ScheduleCommands;
import dev.warren.cli.command.TaskCommands;
import dev.warren.cli.command.TokenCommand;
import dev.warren.cli.command.TopCommand;
import dev.warren.cli.command.WorkerCommands;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.input.TypedArguments;
import dev.warren.cli.output.DurationFormat;
import dev.warren.cli.output.SafeText;
import dev.warren.cli.output.StandardOutput;
import dev.warren.cli.up.CtlCommand;
import dev.warren.cli.up.KeyCommand;
import dev.warren.cli.up.PrepareBrokerCommand;
import dev.warren.cli.up.ProducerCommand;
import dev.warren.cli.up.RehearseCommand;
import dev.warren.cli.up.UpCommand;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point of {@code warren}. */
@Command(
    name = "warren",
    description = "Starts Warren, and drives a producer from a shell.",
    mixinStandardHelpOptions = true,
    preprocessor = LeadingOptions.class,
    versionProvider = Main.Version.class,
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footer = {
      "",
      "In a checkout:",
      "  ./warren test [--all] [MAVEN ARGUMENT...]  runs the main tests, or all",
      "  ./warren install [--prefix FOLDER]         installs Warren; default: ~/.local",
      "",
      "Exit codes: 0 done, 1 the task failed, 2 wrong usage, 3 not found, 4 timed out, 5 refused (queue full),",
      "6 not allowed, 7 the producer is unavailable."
    })
public final class Main {

  /** The commands by name, in the order of the help. */
  private static final Map<String, Class<?>> COMMANDS = new LinkedHashMap<>();

  static {
    COMMANDS.put("up", UpCommand.class);
    COMMANDS.put("producer", ProducerCommand.class);

    COMMANDS.put("task", TaskCommands.class);
    COMMANDS.put("group", GroupCommands.class);
    COMMANDS.put("bulk", BulkCommands.class);
    COMMANDS.put("dead-letter", DeadLetterCommands.class);
    COMMANDS.put("queue", QueueCommands.class);
    COMMANDS.put("limit", LimitCommands.class);
    COMMANDS.put("worker", WorkerCommands.class);
    COMMANDS.put("schedule", ScheduleCommands.class);

    COMMANDS.put("top", TopCommand.class);
    COMMANDS.put("doctor", DoctorCommand.class);
    COMMANDS.put("rehearse", RehearseCommand.class);
    COMMANDS.put("key", KeyCommand.class);
    COMMANDS.put("token", TokenCommand.class);
    COMMANDS.put("ctl", CtlCommand.class);
    COMMANDS.put("completion", CompletionCommand.class);
    COMMANDS.put("help", HelpCommand.class);
    COMMANDS.put("prepare-broker", PrepareBrokerCommand.class);
    COMMANDS.put("warm-up", WarmUpCommand.class);
  }

  private Main() {}

  /** Runs a command and exits with its exit code. */
  public static void main(String... args) {
    Locale.setDefault(Locale.ROOT);
    StandardOutput standard = new StandardOutput();
    System.setOut(new PrintStream(standard, true, StandardCharsets.UTF_8));
    System.setErr(
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    int exitCode;
    try {
      String[] words = TypedArguments.of(args);
      exitCode = commandLine(words).setOut(out).setErr(err).execute(words);
    } catch (CliException e) {
      exitCode = report(e, err);
    }
    out.flush();
    String loss = standard.loss();
    if (loss != null) {
      err.println("warren: the output is incomplete: " + loss);
      exitCode = Math.max(exitCode, ExitCode.FAILED);
    }
    System.exit(exitCode);
  }

  /**
   * Returns the parser of a command line.
   *
   * @param args begin with the command that is parsed; without one, the parser has all commands,
   *     which takes a third of a second longer
   */
  public static CommandLine commandLine(String... args) {
    CommandLine line = new CommandLine(new Main());
    Class<?> one = args.length == 0 ? null : COMMANDS.get(args[0]);
    if (one != null && one != CompletionCommand.class && one != HelpCommand.class) {
      line.addSubcommand(one);
    } else {
      COMMANDS.values().forEach(line::addSubcommand);
    }
    line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new GroupedHelp());
    line.registerConverter(Duration.class, Main::duration);
    line.registerConverter(Charset.class, Main::encoding);
    line.setExpandAtFiles(false); // @ops is an argument of a task, not a file
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setUsageHelpAutoWidth(true);
    line.setParameterExceptionHandler((e, words) -> usageError(e));
    line.setExecutionExceptionHandler((e, command, parsed) -> failure(e, command));
    return line;
  }

  private static Duration duration(String text) {
    try {
      return DurationFormat.parse(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }

  private static Charset encoding(String name) {
    try {
      return Charset.forName(name);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException("'" + name + "' is not an encoding such as windows-1252");
    }
  }

  private static int usageError(ParameterException e) {
    CommandLine command = e.getCommandLine();
    command.getErr().println("warren: " + SafeText.lines(String.valueOf(e.getMessage())));
    if (e instanceof UnmatchedArgumentException unknown && !unknown.getUnmatched().isEmpty()) {
      NearestName.among(wordsOf(command), unknown.getUnmatched().get(0))
          .ifPresent(near ->
              command
                  .getErr()
                  .println(
                      "Did you mean "
                          + command.getCommandSpec().qualifiedName()
                          + " "
                          + near
                          + "?"));
    }
    if (e instanceof UnmatchedArgumentException unknown
        && unknown.isUnknownOption()
        && !command.getSubcommands().isEmpty()) {
      command
          .getErr()
          .println("Options follow the command, as in: warren task list --state failed");
    }
    command.getErr().println("Help: " + command.getCommandSpec().qualifiedName() + " --help");
    return ExitCode.USAGE;
  }

  /** The subcommands and the long options of a command. */
  private static List<String> wordsOf(CommandLine command) {
    return Stream.concat(
            command.getSubcommands().entrySet().stream()
                .filter(one -> !one.getValue().getCommandSpec().usageMessage().hidden())
                .map(Map.Entry::getKey),
            command.getCommandSpec().options().stream().map(OptionSpec::longestName))
        .toList();
  }

  private static int failure(Exception e, CommandLine command) throws Exception {
    if (e instanceof CliException expected) {
      return report(expected, command.getErr());
    }
    throw e;
  }

  private static int report(CliException failure, PrintWriter err) {
    err.println("warren: " + SafeText.lines(String.valueOf(failure.getMessage())));
    return failure.exitCode();
  }

  /** Reads the version from the jar. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Main.class.getPackage().getImplementationVersion();
      return new String[] {"warren " + (version == null ? "(not packaged)" : version)};
    }
  }
}
