package dev.warren.engine.embed;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.engine.db.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.UUID;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;

/**
 * The application that a store on a server belongs to. Two applications on one database find the
 * same default schema, and would run each other's tasks. So the first one to start keeps the store,
 * and another one may join only by naming the schema. Each component is empty if it is unknown.
 *
 * @param name its {@code spring.application.name}
 * @param basePackage that of its main class, which stands in for a missing name
 * @param schema that of its own tables, if they are in the store's database
 */
record StoreOwner(String name, String basePackage, String schema) {

  static StoreOwner of(ApplicationContext application, EngineSettings settings) {
    DataSource own =
        settings.datasource().url() == null
            ? application.getBeanProvider(DataSource.class).getIfUnique()
            : null;
    return new StoreOwner(
        application.getEnvironment().getProperty("spring.application.name", ""),
        AutoConfigurationPackages.has(application.getAutowireCapableBeanFactory())
            ? AutoConfigurationPackages.get(application.getAutowireCapableBeanFactory()).stream()
                .findFirst()
                .orElse("")
            : "",
        own == null ? "" : schemaOf(own));
  }

  private static String schemaOf(DataSource source) {
    try (Connection connection = source.getConnection()) {
      return Objects.toString(connection.getSchema(), "");
    } catch (SQLException | RuntimeException e) { // a router may have no default
      LoggerFactory.getLogger(StoreOwner.class).debug("Failed to read the application's schema", e);
      return "";
    }
  }

  /**
   * Makes a store this application's, or checks that it is.
   *
   * @throws ConfigurationException if it is another's, and this one has not named its schema
   */
  void claim(DataSource store, ApplicationContext application, EngineSettings settings) {
    Database database = new Database(store);
    database
        .sql("insert into store_identity (one, id) values (1, ?) {ifAbsent one}")
        .param(UUID.randomUUID())
        .update();
    database
        .sql(
            "update store_identity {index primary} set application_name = ?, application_package = ?, application_schema = ? where application_name is null")
        .params(name, basePackage, schema)
        .update();
    StoreOwner owner =
        database
            .sql(
                "select application_name, application_package, application_schema from store_identity")
            .query((row, index) ->
                new StoreOwner(row.getString(1), row.getString(2), row.getString(3)))
            .single();
    boolean isChosen =
        Binder.get(application.getEnvironment())
            .bind("warren.engine.schema", String.class)
            .isBound();
    if (!isChosen && !mayBe(owner)) {
      throw new ConfigurationException(
          "the store in schema '%s' belongs to another application, %s. This one is %s, and they would run each other's tasks. Give it its own store with warren.engine.schema=%s_<name>. If it is meant to share that store, or was renamed, set warren.engine.schema=%s"
              .formatted(settings.schema(), owner, this, settings.schema(), settings.schema()),
          null);
    }
  }

  /** Returns whether both may be instances of one application. It may have got a name since. */
  boolean mayBe(StoreOwner other) {
    boolean isNamed = !name.isEmpty() && !other.name.isEmpty();
    return (isNamed ? name.equals(other.name) : agree(basePackage, other.basePackage))
        && agree(schema, other.schema);
  }

  private static boolean agree(String one, String other) {
    return one.isEmpty() || other.isEmpty() || one.equals(other);
  }

  @Override
  public String toString() {
    return "'%s'%s"
        .formatted(
            name.isEmpty() ? basePackage : name,
            schema.isEmpty() ? "" : " with its tables in schema '%s'".formatted(schema));
  }
}
