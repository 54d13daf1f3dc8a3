package dev.warren.cli.command;

import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of flow control for a task, a group or a schedule. The producer checks the values.
 */
final class FlowFlags {

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description = "Keys take turns: a tenant, an account")
  private @Nullable String key;

  @Option(
      names = "--weight",
      paramLabel = "N",
      description = "The key's share of the turns. Default: 1")
  private @Nullable Integer weight;

  @Option(
      names = "--cost",
      paramLabel = "N",
      description = "What the rates of its limits count. Default: 1")
  private @Nullable Integer cost;

  @Option(names = "--in-order", description = "One task of the key at a time, in order")
  private boolean inOrder;

  @Option(
      names = "--strictly-in-order",
      description = "As --in-order, and a final failure stops the key")
  private boolean strictlyInOrder;

  @Option(
      names = "--limits",
      split = ",",
      paramLabel = "NAME",
      description = "The limits to wait for")
  private List<String> limits = List.of();

  @Option(
      names = "--unique",
      paramLabel = "KEY",
      description = "Add no task while another one holds this key")
  private @Nullable String unique;

  @Option(names = "--unique-args", description = "As --unique, with the arguments as the key")
  private boolean uniqueArguments;

  @Option(
      names = "--unique-until",
      paramLabel = "STATE",
      description = "started or finished. Default: finished")
  private @Nullable String until;

  @Option(
      names = "--unique-within",
      paramLabel = "DURATION",
      description = "Hold the key for this time instead")
  private @Nullable Duration within;

  @Option(
      names = "--debounce",
      paramLabel = "KEY",
      description = "Calls with this key run once, with the newest arguments")
  private @Nullable String debounce;

  @Option(
      names = "--debounce-quiet",
      paramLabel = "DURATION",
      description = "Run when no call has come for this time")
  private @Nullable Duration quiet;

  @Option(
      names = "--debounce-longest",
      paramLabel = "DURATION",
      description =
          "Run at the latest this long after the first call. Default: ten times the quiet time")
  private @Nullable Duration longest;

  /** Returns the members of {@code options}; the values are JSON texts. */
  Map<String, String> options() {
    boolean isUnique = unique != null || uniqueArguments;
    CliException.refuseIf(
        unique != null && uniqueArguments, "give --unique or --unique-args, not both");
    CliException.refuseIf(
        !isUnique && (until != null || within != null),
        "--unique-until and --unique-within need --unique or --unique-args");
    CliException.refuseIf(
        debounce == null && (quiet != null || longest != null),
        "--debounce-quiet and --debounce-longest need --debounce");
    CliException.refuseIf(
        debounce != null && quiet == null, "--debounce needs --debounce-quiet, such as 2s");
    Map<String, String> options = new LinkedHashMap<>();
    JsonText.put(options, "key", key);
    JsonText.put(options, "weight", weight);
    JsonText.put(options, "cost", cost);
    if (inOrder || strictlyInOrder) {
      options.put("inOrder", strictlyInOrder ? JsonText.quoted("strict") : "true");
    }
    if (!limits.isEmpty()) {
      options.put("limits", JsonText.array(limits.stream().map(JsonText::quoted).toList()));
    }
    if (isUnique) {
      Map<String, String> members = new LinkedHashMap<>();
      JsonText.put(members, "key", unique);
      JsonText.put(members, "until", until);
      JsonText.put(members, "within", within);
      options.put("unique", JsonText.object(members));
    }
    if (debounce != null) {
      Map<String, String> members = new LinkedHashMap<>();
      JsonText.put(members, "key", debounce);
      JsonText.put(members, "quiet", quiet);
      JsonText.put(members, "longest", longest);
      options.put("debounce", JsonText.object(members));
    }
    return options;
  }

  /** Returns the fields to add to a request: none, or {@code options}. */
  Map<String, String> fields() {
    Map<String, String> options = options();
    return options.isEmpty() ? Map.of() : Map.of("options", JsonText.object(options));
  }
}
