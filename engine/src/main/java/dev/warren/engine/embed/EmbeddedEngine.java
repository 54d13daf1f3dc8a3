package dev.warren.engine.embed;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenSettings;
import dev.warren.autoconfigure.EarlyEngine;
import dev.warren.autoconfigure.EmbeddedSettings;
import dev.warren.autoconfigure.IdleWorker;
import dev.warren.autoconfigure.MemoryDatabase;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.StoreHealth;
import dev.warren.engine.dispatch.EngineLease;
import dev.warren.engine.schema.OwnDatabase;
import dev.warren.memory.LocalTransport;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.transport.Transport;
import dev.warren.wire.ConsumedQueues;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.RehearsalSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.dao.DataAccessException;

/**
 * The engine inside an application, in a {@link PrivateContext}. It shares the application's
 * connections to the broker, its format and its meters. It starts before the application's worker
 * and web server, and stops after them.
 */
public final class EmbeddedEngine implements SmartLifecycle, EarlyEngine {
  /** The phase in which the engine starts and stops. */
  public static final int PHASE = -1000;

  /** The auto-configuration that creates the engine, for those that must come after it. */
  public static final String CONFIGURATION =
      "dev.warren.engine.embed.WarrenEngineAutoConfiguration";

  private static final int MAX_COUNTED = 10_000;
  private static final Logger log = LoggerFactory.getLogger(EmbeddedEngine.class);

  private record Running(OwnDatabase database, GenericApplicationContext context) {}

  private final ApplicationContext application;
  private final EngineSettings settings;
  private final MemoryDatabase memory;
  private volatile @Nullable Running running; // written by the thread that starts or stops
  private volatile boolean isOff; // for lack of a database; written by the thread that starts

  EmbeddedEngine(ApplicationContext application, EngineSettings settings) {
    this.application = application;
    this.settings = settings;
    this.memory = new MemoryDatabase(application);
  }

  @Override
  public void start() {
    if (running != null) {
      return;
    }
    if (!isAutoStartup()) {
      log.warn(
          "A bean calls Warren while the application starts, so the engine runs and changes its store during this rehearsal. Move that call to an ApplicationRunner");
    }
    HikariDataSource pool;
    try {
      pool = EngineAddress.pool(settings, application.getBeanProvider(DataSource.class));
      memory.requireKeepsTasks(pool.getJdbcUrl());
    } catch (ConfigurationException e) {
      IdleWorker.tolerate(application, "engine", e);
      application.getBean(Transport.class).ownEngine().stopped();
      isOff = true;
      return;
    }
    OwnDatabase database =
        OwnDatabase.open(
            pool,
            settings.schema(),
            application.getBean(Transport.class).settings().maxMessageBytes());
    try {
      if (!database.pool().getJdbcUrl().startsWith("jdbc:h2:")) {
        StoreOwner.of(application, settings).claim(database.pool(), application, settings);
      }
      GenericApplicationContext context = new GenericApplicationContext();
      PrivateContext.scan(context, application, "dev.warren.engine");
      Transport broker = application.getBean(Transport.class);
      ConsumedQueues consumed = application.getBeanProvider(ConsumedQueues.class).getIfUnique();
      broker.ownEngine().lacksWorker(consumed == null || IdleWorker.isIn(application));
      if (consumed != null) {
        consumed.names().forEach(broker.knownQueues()::learn);
      }
      PrivateContext.supply(
          context,
          broker,
          application.getBean(WireFormat.class),
          application.getBeanProvider(MeterRegistry.class).getIfUnique(SimpleMeterRegistry::new),
          database.pool());
      application
          .getBeanProvider(WarrenTelemetry.class)
          .ifUnique(
              telemetry -> context.getBeanFactory().registerSingleton("telemetry", telemetry));
      requireOwnQueue(broker);
      context.refresh();
      String foreign = broker.ownEngine().foreignIntake();
      if (foreign != null) {
        context.close();
        throw new ConfigurationException(foreign, null);
      }
      running = new Running(database, context);

      if (broker instanceof LocalTransport
          && database.pool().getJdbcUrl().startsWith("jdbc:h2:mem:")) {
        log.warn(
            "Stored tasks end with this process, because the database is in memory. To keep them, set spring.datasource.url to a file of H2 or to a database server");
      }
    } catch (RuntimeException | Error e) {
      database.close();
      throw e;
    }
  }

  /** A named intake means several stores, whose workers would all consume the default queue. */
  private void requireOwnQueue(Transport broker) {
    if (!(broker instanceof LocalTransport)
        && !broker.settings().intake().equals(WarrenSettings.DEFAULT_INTAKE)
        && !Binder.get(application.getEnvironment())
            .bind("warren.default-queue", String.class)
            .isBound()) {
      throw new ConfigurationException(
          "this store has its own intake, but the workers of other stores would run its tasks. Set warren.default-queue to a name of its own, or to '%s' if you mean to share that queue"
              .formatted(broker.settings().defaultQueue()),
          null);
    }
  }

  @Override
  public boolean isAutoStartup() {
    return !EmbeddedSettings.isRehearsal(application.getEnvironment());
  }

  @Override
  public @Nullable RehearsalSource openForRehearsal() {
    return isAutoStartup()
        ? null
        : new ReadOnlyStore(
            EngineAddress.pool(settings, application.getBeanProvider(DataSource.class)),
            settings.schema());
  }

  /** The beans of the engine, while it runs. */
  public ApplicationContext context() {
    Running now = running;
    if (now == null) {
      throw new IllegalStateException("the engine does not run");
    }
    return now.context();
  }

  /** Makes a context the child of the engine's, and registers the components of a package in it. */
  public void extend(GenericApplicationContext child, String root) {
    child.setParent(context());
    PrivateContext.scan(child, application, root);
  }

  Health health() {
    Running now = running;
    if (now == null) {
      return (isOff ? Health.unknown() : Health.outOfService()).build();
    }
    Health store = now.context().getBean(StoreHealth.class).health();
    return Health.status(store.getStatus())
        .withDetails(now.context().getBean(EngineLease.class).details())
        .withDetails(store.getDetails())
        .build();
  }

  @Override
  public void stop() {
    Running was = running;
    running = null;
    if (was != null) {
      Transport broker = was.context().getBean(Transport.class);
      boolean ranAllTasks =
          broker instanceof LocalTransport && was.context().getBean(EngineLease.class).serves();
      was.context().close();
      if (ranAllTasks) {
        reportWaiting(was.database().pool());
      }
      was.database().close();
    }
  }

  private static void reportWaiting(DataSource store) {
    try {
      long waiting =
          new Database(store)
              .sql(
                  "select count(*) from (select 1 from task where state in ('QUEUED', 'STARTED', 'RETRYING') and not exists (select 1 from instance_lease) limit ?) due")
              .param(MAX_COUNTED)
              .query(Long.class)
              .single();
      if (waiting > 0) {
        log.warn(
            "The application stops while {}{} stored {}. Tasks run when an instance runs on this store again. To finish them before an exit, wait for their results",
            waiting == MAX_COUNTED ? "at least " : "",
            waiting,
            waiting == 1 ? "task waits" : "tasks wait");
      }
    } catch (DataAccessException e) {
      log.debug("Failed to count the tasks that wait at the stop", e);
    }
  }

  @Override
  public boolean isRunning() {
    return running != null;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
