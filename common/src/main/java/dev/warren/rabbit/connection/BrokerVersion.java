package dev.warren.rabbit.connection;

import com.rabbitmq.client.Connection;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What depends on the version of the node behind a connection. */
public final class BrokerVersion {

  private static final Pattern MAJOR_MINOR = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

  private BrokerVersion() {}

  /** Whether a quorum queue gives a message without a priority the priority 4, ahead of 0 to 3. */
  public static boolean hasDefaultPriority(Connection connection) {
    return isAtLeast(connection, 4, 3);
  }

  /** Whether a quorum queue reports its {@code consumer_timeout} by cancelling the consumer. */
  public static boolean cancelsAtTimeOut(Connection connection) {
    return isAtLeast(connection, 4, 3);
  }

  private static boolean isAtLeast(Connection connection, int major, int minor) {
    Map<String, Object> server = connection.getServerProperties();
    Matcher version =
        MAJOR_MINOR.matcher(server == null ? "" : String.valueOf(server.get("version")));
    if (!version.lookingAt()) {
      return false;
    }
    int itsMajor = Integer.parseInt(version.group(1));
    return itsMajor > major || (itsMajor == major && Integer.parseInt(version.group(2)) >= minor);
  }
}
