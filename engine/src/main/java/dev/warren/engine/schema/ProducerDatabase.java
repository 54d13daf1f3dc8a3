package dev.warren.engine.schema;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.Standalone;
import dev.warren.engine.db.DatabaseSettings;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Gives Spring Boot's data source ({@code spring.datasource.*}) and Flyway to the store. */
@Standalone
@Configuration(proxyBeanMethods = false)
public class ProducerDatabase {
  @Bean
  FlywayMigrationStrategy storeMigrationStrategy(Migration migration) {
    return migration::migrate;
  }

  @Bean
  Migration storeMigration(HikariDataSource source) {
    return new Migration(String.valueOf(source.getJdbcUrl()));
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
  static BeanFactoryPostProcessor storeKindCheck(Environment environment) {
    return beans ->
        DatabaseSettings.requireSupported(
            environment.getProperty("spring.datasource.url", "jdbc:h2:"));
  }

  /** Runs before the pool opens its first connection. */
  @Bean
  static BeanPostProcessor storeDataSourceSettings() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof HikariDataSource pool) {
          DatabaseSettings.apply(pool);
          DatabaseSettings.requireSchema(pool);
        }
        return bean;
      }
    };
  }
}
