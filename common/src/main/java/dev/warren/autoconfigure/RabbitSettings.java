package dev.warren.autoconfigure;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.impl.CredentialsProvider;
import com.rabbitmq.client.impl.CredentialsRefreshService;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.rabbit.connection.BrokerUris;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.rabbit.connection.RabbitConnectionFactoryBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/**
 * The properties {@code spring.rabbitmq.*} that describe a connection, with the meaning that Spring
 * Boot gives them. Boot itself reads them only with its starter for RabbitMQ, which Warren's
 * starters do not bring, because it would configure the application.
 */
final class RabbitSettings {

  private static final String PREFIX = "spring.rabbitmq.";

  private final Binder binder;

  RabbitSettings(Environment environment) {
    this.binder = Binder.get(environment);
  }

  /** Reads {@code addresses} as {@code Warren.connect} does; null if there are none. */
  @Nullable BrokerUris uris() {
    List<String> given =
        binder.bind(PREFIX + "addresses", Bindable.listOf(String.class)).orElseGet(List::of);
    try {
      return given.isEmpty() ? null : BrokerUris.parse(String.join(",", given));
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(PREFIX + "addresses: " + e.getMessage(), e);
    }
  }

  /** Returns the address of {@code host} and {@code port}. */
  Address address() {
    int usual =
        isTls()
            ? ConnectionFactory.DEFAULT_AMQP_OVER_SSL_PORT
            : ConnectionFactory.DEFAULT_AMQP_PORT;
    return new Address(
        text("host").orElse(ConnectionFactory.DEFAULT_HOST),
        value("port", Integer.class).orElse(usual));
  }

  /** Returns a factory with the user, the virtual host, the heartbeat and TLS. */
  ConnectionFactory factory(ApplicationContext context) {
    RabbitConnectionFactoryBean bean = new RabbitConnectionFactoryBean();
    bean.setResourceLoader(context);
    set("username", bean::setUsername);
    set("password", bean::setPassword);
    set("virtual-host", host -> bean.setVirtualHost(host.isEmpty() ? "/" : host));
    set("requested-heartbeat", time -> bean.setRequestedHeartbeat(seconds(time)));
    bean.setRequestedChannelMax(
        value("requested-channel-max", Integer.class)
            .orElse(ConnectionFactory.DEFAULT_CHANNEL_MAX));
    context.getBeanProvider(CredentialsProvider.class).ifUnique(bean::setCredentialsProvider);
    context
        .getBeanProvider(CredentialsRefreshService.class)
        .ifUnique(bean::setCredentialsRefreshService);
    String bundle = text("ssl.bundle").orElse("");
    if (isTls() && bundle.isEmpty()) {
      useStores(bean);
    }
    bean.afterPropertiesSet();
    ConnectionFactory factory = made(bean);
    if (isTls() && !bundle.isEmpty()) {
      useBundle(factory, context.getBean(SslBundles.class).getBundle(bundle));
    }
    return factory;
  }

  private static void useBundle(ConnectionFactory factory, SslBundle bundle) {
    SslOptions options = bundle.getOptions();
    factory.useSslProtocol(bundle.createSslContext());
    factory.enableHostnameVerification();
    factory.setSocketConfigurator(
        factory
            .getSocketConfigurator()
            .andThen(socket -> {
              if (socket instanceof SSLSocket tls && options.getCiphers() != null) {
                tls.setEnabledCipherSuites(options.getCiphers());
              }
              if (socket instanceof SSLSocket tls && options.getEnabledProtocols() != null) {
                tls.setEnabledProtocols(options.getEnabledProtocols());
              }
            }));
  }

  private void useStores(RabbitConnectionFactoryBean bean) {
    bean.setUseSSL(true);
    bean.setSkipServerCertificateValidation(
        !value("ssl.validate-server-certificate", Boolean.class).orElse(true));
    set("ssl.algorithm", bean::setSslAlgorithm);
    set("ssl.key-store", bean::setKeyStore);
    set("ssl.key-store-type", bean::setKeyStoreType);
    set("ssl.key-store-password", bean::setKeyStorePassphrase);
    set("ssl.key-store-algorithm", bean::setKeyStoreAlgorithm);
    set("ssl.trust-store", bean::setTrustStore);
    set("ssl.trust-store-type", bean::setTrustStoreType);
    set("ssl.trust-store-password", bean::setTrustStorePassphrase);
    set("ssl.trust-store-algorithm", bean::setTrustStoreAlgorithm);
  }

  private static ConnectionFactory made(RabbitConnectionFactoryBean bean) {
    try {
      return Objects.requireNonNull(bean.getObject());
    } catch (Exception e) {
      throw new ConfigurationException(PREFIX + "*: " + e.getMessage(), e);
    }
  }

  /** The scheme of an address counts before the settings below {@code ssl}. */
  private boolean isTls() {
    List<String> addresses =
        binder.bind(PREFIX + "addresses", Bindable.listOf(String.class)).orElseGet(List::of);
    if (!addresses.isEmpty() && addresses.get(0).contains("://")) {
      return addresses.get(0).strip().startsWith("amqps://");
    }
    return value("ssl.enabled", Boolean.class).orElse(false)
        || !text("ssl.bundle").orElse("").isEmpty();
  }

  private static int seconds(String time) {
    try {
      Duration duration = DurationStyle.detectAndParse(time, ChronoUnit.SECONDS);
      return Math.toIntExact(duration.toSeconds());
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(PREFIX + "requested-heartbeat: " + e.getMessage(), e);
    }
  }

  private void set(String name, Consumer<String> setter) {
    text(name).ifPresent(setter);
  }

  private Optional<String> text(String name) {
    return value(name, String.class);
  }

  private <T> Optional<T> value(String name, Class<T> type) {
    return Optional.ofNullable(binder.bind(PREFIX + name, type).orElse(null));
  }
}
