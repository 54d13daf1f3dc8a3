package dev.warren.engine.schema;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.WarrenSettings;
import dev.warren.engine.Standalone;
import dev.warren.engine.db.DatabaseSettings;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/** Gives Spring Boot's data source ({@code spring.datasource.*}) and Flyway to the store. */
@Standalone
@Configuration(proxyBeanMethods = false)
public class ProducerDatabase {
  private static final String URL = "spring.datasource.url";
  private static final String MYSQL = "jdbc:mysql:";

  @Bean
  FlywayMigrationStrategy storeMigrationStrategy(Migration migration) {
    return migration::migrate;
  }

  @Bean
  Migration storeMigration(
      HikariDataSource source,
      ObjectProvider<WarrenSettings> settings,
      ApplicationContext context) {
    return new Migration(
        String.valueOf(source.getJdbcUrl()),
        "spring.datasource",
        settings.stream().mapToLong(WarrenSettings::maxMessageBytes).max().orElse(0),
        () -> AvailabilityChangeEvent.publish(context, LivenessState.BROKEN));
  }

  @Bean
  FlywayConfigurationCustomizer storeMigrationSettings(
      Migration migration, HikariDataSource source) {
    return flyway -> {
      migration.configure(flyway);
      DataSource patient = DatabaseSettings.withoutTimeout(source);
      if (patient != null) {
        flyway.dataSource(patient);
      }
    };
  }

  /** Runs before the pool is created. */
  @Bean
  static BeanFactoryPostProcessor storeKindCheck(ConfigurableEnvironment environment) {
    return beans -> {
      String url = environment.getProperty(URL, "jdbc:h2:");
      DatabaseSettings.requireSupported(url);
      if (url.startsWith(MYSQL) && !ClassUtils.isPresent("com.mysql.cj.jdbc.Driver", null)) {
        environment
            .getPropertySources()
            .addFirst(new MapPropertySource("warren-mysql", Map.of(URL, forMariaDbDriver(url))));
      }
    };
  }

  /**
   * The producer ships MariaDB's driver, because MySQL's is under the GPL. Unless the URL says
   * otherwise, it encrypts without checking the certificate, as MySQL's driver would.
   */
  static String forMariaDbDriver(String url) {
    String own = "jdbc:mariadb:" + url.substring(MYSQL.length());
    return url.matches("(?i).*[?&](sslMode(?!=PREFERRED)|useSSL).*")
        ? own
        : own.replaceFirst("(?i)sslMode=PREFERRED&?", "")
            + (own.contains("?") ? "&" : "?")
            + "sslMode=trust";
  }

  /** Runs before the pool opens its first connection. */
  @Bean
  static BeanPostProcessor storeDataSourceSettings() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof HikariDataSource pool) {
          DatabaseSettings.apply(pool);
        }
        return bean;
      }
    };
  }
}
