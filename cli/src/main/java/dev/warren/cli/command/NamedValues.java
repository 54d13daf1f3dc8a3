package dev.warren.cli.command;

import dev.warren.cli.exit.CliException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The values of an option that is repeated with {@code NAME=VALUE}. */
final class NamedValues {

  private NamedValues() {}

  /**
   * Returns the values by name, as JSON texts.
   *
   * @throws CliException if a name is missing, or there twice
   */
  static Map<String, String> of(String option, List<String> pairs, UnaryOperator<String> toJson) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String pair : pairs) {
      int equals = pair.indexOf('=');
      if (equals < 1) {
        throw CliException.usage(option + " needs NAME=VALUE, not '" + pair + "'");
      }
      String name = pair.substring(0, equals);
      if (values.put(name, toJson.apply(pair.substring(equals + 1))) != null) {
        throw CliException.usage(option + " gives '" + name + "' twice");
      }
    }
    return values;
  }
}
