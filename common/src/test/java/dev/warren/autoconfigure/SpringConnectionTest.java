package dev.warren.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.rabbit.connection.BrokerUris;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.rabbitmq.autoconfigure.RabbitAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** {@code spring.rabbitmq.*} means the same with and without Spring Boot's support for RabbitMQ. */
@Tag("slow")
class SpringConnectionTest {

  private static final String SECRET = "secret";
  private static Path store;

  private final ApplicationContextRunner without =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class));

  @BeforeAll
  static void makeACertificateForLocalhost(@TempDir Path folder) throws Exception {
    store = folder.resolve("store.p12");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=localhost"));
    command.addAll(List.of("-keystore", store.toString(), "-storepass", SECRET));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dynamic=false",
        "host=one port=5000 username=me password=pw virtual-host=v",
        "addresses=amqp://m%40e:pw@one:5000/v,two address-shuffle-mode=none",
        "addresses=amqps://one",
        "addresses=amqp://one ssl.enabled=true",
        "ssl.enabled=true",
        "requested-heartbeat=7 requested-channel-max=50",
        "requested-heartbeat=2m virtual-host=",
      })
  void warrenReadsThePropertiesAsSpringBootDoes(String properties) {
    ApplicationContextRunner with =
        without.withConfiguration(AutoConfigurations.of(RabbitAutoConfiguration.class));

    assertThat(facts(connection(without, properties)))
        .isEqualTo(facts(connection(with, properties)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ssl.bundle=own", "ssl.enabled=true ssl.trust-store=STORE"})
  void aTrustedBrokerIsAcceptedUnderItsOwnNameOnly(String properties) throws Exception {
    String all = properties.replace("STORE", "file:" + store) + " ssl.trust-store-password=secret";
    ApplicationContextRunner application =
        without.withPropertyValues(
            "spring.ssl.bundle.jks.own.truststore.location=file:" + store,
            "spring.ssl.bundle.jks.own.truststore.password=" + SECRET);
    ConnectionFactory factory = connection(application, all).factory();

    assertThat(speaksTo("localhost", factory)).isTrue();
    assertThat(speaksTo("127.0.0.1", factory)).isFalse();
  }

  @Test
  void anUnknownCertificateIsRefused() throws Exception {
    String uri = "amqps://localhost";

    assertThat(speaksTo("localhost", connection(without, "addresses=" + uri).factory())).isFalse();
    assertThat(speaksTo("localhost", BrokerUris.parse(uri).factory())).isFalse();
  }

  private static SpringConnection connection(ApplicationContextRunner runner, String properties) {
    List<SpringConnection> found = new ArrayList<>();
    runner
        .withPropertyValues(
            ("spring.rabbitmq." + properties.replace(" ", " spring.rabbitmq.")).split(" ", -1))
        .run(context -> found.add(SpringConnection.of(context)));
    return found.get(0);
  }

  private static List<Object> facts(SpringConnection connection) {
    ConnectionFactory factory = connection.factory();
    return List.of(
        connection.addresses(),
        factory.getUsername(),
        factory.getPassword(),
        factory.getVirtualHost(),
        factory.isSSL(),
        factory.getRequestedHeartbeat(),
        factory.getRequestedChannelMax());
  }

  /** Whether a client sends AMQP's greeting to a server with the certificate. */
  private static boolean speaksTo(String host, ConnectionFactory factory) throws Exception {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(KeyStore.getInstance(store.toFile(), SECRET.toCharArray()), SECRET.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    try (ServerSocket server =
        tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CompletableFuture<String> heard = CompletableFuture.supplyAsync(() -> greeting(server));
      try {
        factory.newConnection(List.of(new Address(host, server.getLocalPort()))).abort();
      } catch (IOException | TimeoutException expected) {
        // the server is no broker
      }
      return heard.get(30, TimeUnit.SECONDS).equals("AMQP");
    }
  }

  private static String greeting(ServerSocket server) {
    try (Socket client = server.accept()) {
      return new String(client.getInputStream().readNBytes(4), StandardCharsets.US_ASCII);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
