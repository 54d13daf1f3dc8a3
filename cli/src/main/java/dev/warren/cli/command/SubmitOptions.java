package dev.warren.cli.command;

import dev.warren.cli.api.JsonText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a new task. */
final class SubmitOptions {

  @Option(
      names = "--queue",
      paramLabel = "QUEUE",
      description = "Default: the producer's default queue")
  private @Nullable String queue;

  @Option(
      names = "--in",
      paramLabel = "DURATION",
      description = "Start after this time, such as 5m")
  private @Nullable Duration in;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      description = "Start at this time: 2026-01-31T12:00:00Z")
  private @Nullable String at;

  @Option(
      names = "--expires",
      paramLabel = "DURATION",
      description = "Do not start later than this")
  private @Nullable Duration expires;

  @Option(
      names = "--max-retries",
      paramLabel = "N",
      description = "Retries after failures. Default: 0")
  private @Nullable Integer maxRetries;

  @Option(
      names = "--time-limit",
      paramLabel = "DURATION",
      description = "How long an attempt may run")
  private @Nullable Duration timeLimit;

  @Option(names = "--priority", paramLabel = "N", description = "0 to 255, higher first")
  private @Nullable Integer priority;

  @Option(
      names = "--label",
      paramLabel = "NAME=VALUE",
      description = "A label to find the task by. You can repeat this option")
  private List<String> labels = List.of();

  @Mixin private FlowFlags flow;

  /** Adds the fields of the request; the values are JSON texts. */
  void addTo(Map<String, String> request) {
    JsonText.put(request, "queue", queue);
    Map<String, String> options = new LinkedHashMap<>();
    JsonText.put(options, "countdown", in);
    JsonText.put(options, "eta", at);
    JsonText.put(options, "expires", expires);
    JsonText.put(options, "maxRetries", maxRetries);
    JsonText.put(options, "timeLimit", timeLimit);
    JsonText.put(options, "priority", priority);
    if (!labels.isEmpty()) {
      options.put("labels", JsonText.object(NamedValues.of("--label", labels, JsonText::quoted)));
    }
    options.putAll(flow.options());
    if (!options.isEmpty()) {
      request.put("options", JsonText.object(options));
    }
  }
}
