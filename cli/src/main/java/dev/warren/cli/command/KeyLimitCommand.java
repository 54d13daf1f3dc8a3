package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Column;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code warren limit key}: the numbers that single keys have under a limit. */
@NullMarked
@Command(
    name = "key",
    description = "Shows or changes a key's own numbers under a limit.",
    footer = {"", "  warren limit key crm acme --concurrent 10"})
final class KeyLimitCommand extends ApiCommand {

  @Parameters(index = "0", paramLabel = "NAME")
  private String name = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "KEY",
      description = "Without it: all keys that have their own numbers")
  private @Nullable String key;

  @Mixin private LimitCommands.Numbers numbers = new LimitCommands.Numbers();

  @Option(names = "--delete", description = "Take the key's own numbers away")
  private boolean delete;

  @Override
  public Integer call() {
    String path = "limits/" + Api.encoded(name) + "/keys";
    CliException.refuseIf(
        delete ? key == null || numbers.areGiven() : key == null && numbers.areGiven(),
        "give a KEY, and either its numbers or --delete");
    if (key == null) {
      output().list(all(path), null, Column.of("key", "concurrent", "rate", "burst"), "key");
      return ExitCode.DONE;
    }
    String ofKey = path + "?key=" + Api.encoded(key);
    Optional<JsonNode> own =
        all(path).stream().filter(one -> one.path("key").asString("").equals(key)).findAny();
    if (numbers.areGiven()) {
      Map<String, String> rule =
          own.map(one -> JsonText.fields(one.toString())).orElseGet(LinkedHashMap::new);
      rule.remove("key");
      numbers.change(rule);
      write(api().send("PUT", ofKey, rule), "key");
    } else if (own.isPresent() && delete) {
      api().send("DELETE", ofKey);
    } else if (own.isPresent()) {
      output().object(own.get(), own.get().toString(), "key");
      note("Change them with --concurrent or --rate, or take them away with --delete.");
    } else {
      throw new CliException(
          ExitCode.NOT_FOUND,
          "key %s has no numbers of its own; see: warren limit get %s".formatted(key, name));
    }
    return ExitCode.DONE;
  }

  private List<JsonNode> all(String path) {
    List<JsonNode> rows = new ArrayList<>();
    String cursor = "";
    do {
      Answer page = api().get(cursor.isEmpty() ? path : path + "?cursor=" + Api.encoded(cursor));
      page.json().path("keys").forEach(rows::add);
      cursor = page.json().path("next").asString("");
    } while (!cursor.isEmpty());
    return rows;
  }
}
