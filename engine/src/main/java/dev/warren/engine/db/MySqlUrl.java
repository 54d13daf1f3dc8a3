package dev.warren.engine.db;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A JDBC URL of MySQL's or MariaDB's driver, without its failover mode.
 *
 * @param scheme all before the hosts
 * @param hosts those to which the driver would send writes, in their order
 * @param rest the database and the parameters
 */
@NullMarked
record MySqlUrl(String scheme, List<String> hosts, String rest) {
  private static final Pattern URL =
      Pattern.compile(
          "(?is)(?<scheme>[^/]*?:)(?:(?<mode>sequential|failover|replication|load[-_]?balance(?:[-_]read)?):)?"
              + "//(?<hosts>(?:\\([^)]*+\\)|[^/?])*+)(?<rest>.*)");

  /** MySQL's list of hosts with common credentials. An IPv6 address has brackets, but no comma. */
  private static final Pattern SUBLIST = Pattern.compile("(.*@)?\\[(.*,.*)]");

  private static final Pattern TYPE = Pattern.compile("(?i)[(,]\\s*type\\s*=\\s*(\\w+)");
  private static final Pattern REPLICA = Pattern.compile("(?i)replica|slave");

  /** The option of a single host would override that of {@link MySqlConnections#OPTIONS}. */
  private static final Pattern RECONNECTS = Pattern.compile("(autoReconnect\\w*\\s*=)\\s*\\w+");

  /**
   * Parses a URL. One that it does not understand stays as it is, for the driver to judge.
   *
   * @param properties the driver's options beside those in the URL
   */
  static MySqlUrl parse(String url, Properties properties) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) {
      return new MySqlUrl(url, List.of(""), "");
    }
    String scheme = parts.group("scheme");
    String mode = parts.group("mode");
    String rest = parts.group("rest");
    boolean failsOverReadOnly =
        mode == null
            && scheme.endsWith(":mysql:")
            && !(rest + "&failOverReadOnly=" + properties.get("failOverReadOnly"))
                .matches("(?is).*[?&]failOverReadOnly=(false|no).*");
    boolean isFirstPrimary = failsOverReadOnly || "replication".equalsIgnoreCase(mode);
    List<String> all = split(RECONNECTS.matcher(parts.group("hosts")).replaceAll("$1false"));
    List<String> primaries = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Matcher type = TYPE.matcher(all.get(i));
      if (type.find() ? !REPLICA.matcher(type.group(1)).matches() : i == 0 || !isFirstPrimary) {
        primaries.add(all.get(i));
      }
    }
    return new MySqlUrl(scheme + "//", List.copyOf(primaries.isEmpty() ? all : primaries), rest);
  }

  /** Splits at the commas outside parentheses and brackets. */
  private static List<String> split(String list) {
    List<String> hosts = new ArrayList<>();
    int depth = 0;
    int start = 0;
    for (int i = 0; i < list.length(); i++) {
      char letter = list.charAt(i);
      if (letter == '(' || letter == '[') {
        depth++;
      } else if (letter == ')' || letter == ']') {
        depth--;
      } else if (letter == ',' && depth == 0) {
        hosts.addAll(expand(list.substring(start, i).strip()));
        start = i + 1;
      }
    }
    hosts.addAll(expand(list.substring(start).strip()));
    return hosts;
  }

  private static List<String> expand(String host) {
    Matcher sublist = SUBLIST.matcher(host);
    if (!sublist.matches()) {
      return List.of(host);
    }
    String credentials = sublist.group(1) == null ? "" : sublist.group(1);
    return split(sublist.group(2)).stream().map(one -> credentials + one).toList();
  }

  /** Returns the URL of one of the hosts. */
  String withHost(String host) {
    return scheme + host + rest;
  }
}
