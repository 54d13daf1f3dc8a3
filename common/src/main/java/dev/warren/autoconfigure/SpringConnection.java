package dev.warren.autoconfigure;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.rabbit.connection.BrokerUris;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * How a Spring application reaches its broker. Where Spring Boot has configured a connection
 * factory, Warren copies it. Else {@link RabbitSettings} makes one from the same properties.
 *
 * <p>No class of Spring Boot's support for RabbitMQ is linked here, because Boot 4.1 and 4.2 have
 * them in different packages.
 *
 * @param addresses in random order unless {@code spring.rabbitmq.address-shuffle-mode} is set
 */
record SpringConnection(ConnectionFactory factory, List<Address> addresses) {

  private static final List<String> DETAILS =
      List.of(
          "org.springframework.boot.amqp.autoconfigure.RabbitConnectionDetails",
          "org.springframework.boot.rabbitmq.autoconfigure.RabbitConnectionDetails");

  static SpringConnection of(ApplicationContext context) {
    RabbitSettings settings = new RabbitSettings(context.getEnvironment());
    List<Address> ofAService = addressesOfAService(context);
    BrokerUris uris = ofAService == null ? settings.uris() : null;
    CachingConnectionFactory springs =
        context.getBeanProvider(CachingConnectionFactory.class).getIfAvailable();
    ConnectionFactory factory =
        springs == null ? settings.factory(context) : springs.getRabbitConnectionFactory().clone();
    List<Address> addresses = new ArrayList<>();
    if (ofAService != null) {
      addresses.addAll(ofAService);
    } else if (uris != null) {
      uris.applyTo(factory); // Spring does not decode a percent-encoded user
      addresses.addAll(uris.addresses());
    } else {
      addresses.add(settings.address());
    }
    if (!context.getEnvironment().containsProperty("spring.rabbitmq.address-shuffle-mode")) {
      Collections.shuffle(addresses);
    }
    return new SpringConnection(factory, addresses);
  }

  /** The addresses of a service connection, such as a test's container; null if there is none. */
  private static @Nullable List<Address> addressesOfAService(ApplicationContext context) {
    for (String name : DETAILS) {
      if (ClassUtils.isPresent(name, context.getClassLoader())) {
        Class<?> type = ClassUtils.resolveClassName(name, context.getClassLoader());
        Object details = context.getBeanProvider(type).getIfAvailable();
        if (details != null && !details.getClass().getSimpleName().startsWith("PropertiesRabbit")) {
          return ((List<?>) call(type, details, "getAddresses"))
              .stream().map(SpringConnection::address).toList();
        }
      }
    }
    return null;
  }

  private static Address address(Object springs) {
    return new Address(
        (String) call(springs.getClass(), springs, "host"),
        (Integer) call(springs.getClass(), springs, "port"));
  }

  private static Object call(Class<?> type, Object target, String getter) {
    try {
      return Objects.requireNonNull(type.getMethod(getter).invoke(target));
    } catch (ReflectiveOperationException e) {
      throw new ConfigurationException("the broker's address cannot be read from " + type, e);
    }
  }
}
