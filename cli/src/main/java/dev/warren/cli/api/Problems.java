package dev.warren.cli.api;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.SafeText;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Turns the producer's problem documents into one line and an exit code. */
final class Problems {

  private Problems() {}

  static CliException of(int status, String body) {
    try {
      JsonNode problem = JsonText.parse(body);
      if (status != 404 || problem.has("title")) {
        return new CliException(
            exitCode(status),
            SafeText.line(explanation(status, problem)),
            problem.path("type").asString(""));
      }
    } catch (JacksonException e) {
      // another server has answered
    }
    if (status / 100 == 3) {
      return new CliException(
          ExitCode.NOT_ALLOWED,
          "the server redirects (HTTP status %d), as to a login. Set WARREN_TOKEN to an API key, and check --url"
              .formatted(status));
    }
    return status == 404
        ? new CliException(
            ExitCode.UNAVAILABLE,
            "the server answered with HTTP status 404; does an engine with its console run at --url? In an application, the URL ends in /warren by default")
        : new CliException(
            exitCode(status),
            "the server answered with HTTP status " + status + "; is --url a Warren producer?");
  }

  private static int exitCode(int status) {
    return switch (status) {
      case 400, 413, 422 -> ExitCode.USAGE;
      case 401, 403 -> ExitCode.NOT_ALLOWED;
      case 404 -> ExitCode.NOT_FOUND;
      case 409, 410, 429 -> ExitCode.REFUSED;
      default -> ExitCode.UNAVAILABLE;
    };
  }

  private static String explanation(int status, JsonNode problem) {
    String title = problem.path("title").asString("HTTP status " + status);
    String detail =
        problem
            .path("detail")
            .asString("")
            .replace("GET /api/v1/limits ", "warren limit list ")
            .replace("GET /api/v1/keys?stopped=true ", "warren limit keys --stopped ");
    String text = detail.isEmpty() ? title : title + ": " + detail;
    return status == 401 ? text + ". Set WARREN_TOKEN to an API key" : text;
  }
}
