package dev.warren.rabbit.connection;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.WarrenException;
import dev.warren.wire.codec.OneLine;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of the broker and the user to connect as, read from text. The text has one or
 * several addresses, separated by commas, as Spring's {@code spring.rabbitmq.addresses}. The
 * library, the worker and the producer all read addresses here.
 *
 * <p>Each address is {@code amqp://user:password@host:port/vhost}, or {@code amqps://} for TLS.
 * Only the host is required. User, password and virtual host are percent-encoded. They are the same
 * for all nodes: the first address gives them, and others may repeat them. The host is a name, an
 * IPv4 address, or an IPv6 address in brackets. A name may have underscores. An address that cannot
 * be used exactly as written is refused. No message shows a password.
 *
 * @param addresses at least one
 * @param username null if none is given
 * @param password null if none is given
 * @param virtualHost null if none is given
 * @see <a href="https://www.rabbitmq.com/docs/uri-spec">RabbitMQ URI specification</a>
 */
public record BrokerUris(
    List<Address> addresses,
    @Nullable String username,
    @Nullable String password,
    @Nullable String virtualHost,
    boolean tls) {

  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:(?<scheme>[A-Za-z][A-Za-z0-9+.-]*)://)?(?:(?<user>[^@/]*)@)?"
              + "(?<host>\\[[0-9A-Fa-f:.]+(?:%[\\w.-]+)?]|[^:/@\\[\\]]*)(?::(?<port>[^/@]*))?(?:/(?<vhost>.*))?");

  private static final Pattern HOST =
      Pattern.compile("[A-Za-z0-9_]([A-Za-z0-9_.-]*[A-Za-z0-9_.])?");

  /** What {@code warren up --embedded} writes in place of an address begins with this. */
  private static final String OF_AN_EMBEDDED_STACK = "warren-up-is-embedded";

  private static final int LARGEST_PORT = 65_535;

  /** One address. */
  private record One(
      String scheme,
      @Nullable String username,
      @Nullable String password,
      @Nullable String virtualHost,
      Address address) {}

  /**
   * Reads addresses.
   *
   * @throws IllegalArgumentException if an address cannot be used; the message names the address
   *     and the part
   */
  public static BrokerUris parse(String text) {
    String[] parts = text.split(",", -1);
    List<One> all = new ArrayList<>();
    for (int i = 0; i < parts.length; i++) {
      all.add(one(parts[i].strip(), parts.length == 1 ? "the broker's URI" : "address " + (i + 1)));
    }
    One first = all.get(0);
    for (int i = 1; i < all.size(); i++) {
      requireSame(first, all.get(i), "address " + (i + 1));
    }
    return new BrokerUris(
        all.stream().map(One::address).toList(),
        first.username(),
        first.password(),
        first.virtualHost(),
        first.scheme().equals("amqps"));
  }

  private static void requireSame(One first, One other, String where) {
    require(
        other.scheme().isEmpty() || other.scheme().equals(first.scheme()),
        where,
        "has another scheme than the first; all nodes are reached in the same way");
    require(
        other.username() == null
            || Objects.equals(other.username(), first.username())
                && Objects.equals(other.password(), first.password()),
        where,
        "has another user or password than the first; all nodes of a cluster know the same");
    require(
        other.virtualHost() == null || Objects.equals(other.virtualHost(), first.virtualHost()),
        where,
        "has another virtual host than the first");
  }

  private static One one(String text, String where) {
    require(
        !text.startsWith(OF_AN_EMBEDDED_STACK),
        where,
        "is that of an embedded 'warren up', which no other process can reach: install RabbitMQ or"
            + " start Docker, and start it without --embedded");
    Matcher parts = ADDRESS.matcher(text);
    require(
        !text.isEmpty() && parts.matches(),
        where,
        "is not an AMQP URI, which has the form amqp://user:password@host:port/vhost, with whatever"
            + " else stands in user, password or vhost percent-encoded");
    String scheme = parts.group("scheme") == null ? "" : parts.group("scheme");
    require(
        scheme.isEmpty() || scheme.equals("amqp") || scheme.equals("amqps"),
        where,
        "is not an AMQP URI: its scheme is '" + scheme + "' and not amqp or amqps");
    String user = parts.group("user");
    int colon = user == null ? -1 : user.indexOf(':');
    String username = user == null ? null : colon < 0 ? user : user.substring(0, colon);
    String password = user == null || colon < 0 ? null : user.substring(colon + 1);
    return new One(
        scheme,
        decoded(username, where, "user"),
        decoded(password, where, "password"),
        virtualHost(parts.group("vhost"), where),
        new Address(host(parts.group("host"), where), port(parts.group("port"), scheme, where)));
  }

  private static @Nullable String virtualHost(@Nullable String text, String where) {
    if (text == null || text.isEmpty()) {
      return null;
    }
    require(
        text.indexOf('?') < 0 && text.indexOf('#') < 0,
        where,
        "has parameters, which are not supported: settings take their place");
    require(
        text.indexOf('/') < 0, where, "has a virtual host with a slash, which is written as %2F");
    return decoded(text, where, "virtual host");
  }

  private static String host(String text, String where) {
    require(!text.isEmpty(), where, "names no host");
    require(
        text.startsWith("[") || HOST.matcher(text).matches(),
        where,
        "has a host that cannot be one: '" + OneLine.of(text) + "'");
    return text.startsWith("[") ? text.substring(1, text.length() - 1) : text;
  }

  private static int port(@Nullable String text, String scheme, String where) {
    if (text == null) {
      return scheme.equals("amqps")
          ? ConnectionFactory.DEFAULT_AMQP_OVER_SSL_PORT
          : ConnectionFactory.DEFAULT_AMQP_PORT;
    }
    int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
    require(port > 0 && port <= LARGEST_PORT, where, "has a port that is not 1 to " + LARGEST_PORT);
    return port;
  }

  private static @Nullable String decoded(@Nullable String text, String where, String what) {
    if (text == null || text.indexOf('%') < 0) {
      return text;
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
      if (text.charAt(i) != '%') {
        bytes.writeBytes(Character.toString(text.codePointAt(i)).getBytes(StandardCharsets.UTF_8));
        continue;
      }
      String hex = text.substring(i + 1, Math.min(text.length(), i + 3));
      require(
          hex.matches("[0-9A-Fa-f]{2}"),
          where,
          "has a " + what + " with a % that encodes nothing; a % itself is written as %25");
      bytes.write(Integer.parseInt(hex, 16));
      i += 2;
    }
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes.toByteArray()))
          .toString();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(where + " has a " + what + " that is not UTF-8");
    }
  }

  private static void require(boolean isSo, String where, String what) {
    if (!isSo) {
      throw new IllegalArgumentException(where + " " + what);
    }
  }

  /** Sets the user, the password and the virtual host of a factory, as far as they are given. */
  public void applyTo(ConnectionFactory factory) {
    if (username != null) {
      factory.setUsername(username);
    }
    if (password != null) {
      factory.setPassword(password);
    }
    if (virtualHost != null) {
      factory.setVirtualHost(virtualHost);
    }
  }

  /** Creates a factory for the first address. With TLS it verifies the broker's certificate. */
  public ConnectionFactory factory() {
    ConnectionFactory factory = new ConnectionFactory();
    try {
      if (tls) { // not by setUri, with which older clients trust every certificate
        factory.useSslProtocol(SSLContext.getDefault());
        factory.enableHostnameVerification();
      }
    } catch (GeneralSecurityException e) {
      throw new WarrenException("TLS cannot be set up: " + e.getMessage(), e);
    }
    factory.setPort(addresses.get(0).getPort());
    factory.setHost(addresses.get(0).getHost());
    applyTo(factory);
    return factory;
  }
}
