package dev.warren.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.it.kit.Deadline;
import dev.warren.jdbc.WarrenJdbcAutoConfiguration;
import dev.warren.worker.pool.PoolWorker;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** A worker with the {@link Ledger}, the outbox and a pool of connections, in the tests' JVM. */
final class LedgerContext implements AutoCloseable {
  private static final AtomicLong ENTRIES = new AtomicLong();

  /** A row of the table {@code booking}, whose key may be taken. */
  @Entity(name = "booking")
  static class Booking {
    @Id long entry;
  }

  @ImportAutoConfiguration(WarrenJdbcAutoConfiguration.class)
  @Import({PoolWorker.class, Ledger.class})
  static class Parts {}

  final HikariDataSource pool;
  final AnnotationConfigApplicationContext beans = new AnnotationConfigApplicationContext();
  private final Map<String, Object> settings = new HashMap<>();

  /** Does not start yet. Closing it closes the pool. */
  LedgerContext(HikariDataSource pool, String uri, String queue) {
    this.pool = pool;
    set("spring.rabbitmq.addresses", uri).set("warren.default-queue", queue);
    set("warren.worker.concurrency", 4).set("warren.worker.drain-timeout", "0s");
    set("warren.jdbc.create-tables", true);
    beans.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", settings));
    beans.registerBean("pool", DataSource.class, () -> pool, bean -> bean.setPrimary(true));
  }

  /** A number that no other test uses. */
  static long newEntry() {
    return ENTRIES.incrementAndGet();
  }

  LedgerContext set(String property, Object value) {
    settings.put(property, value);
    return this;
  }

  /** Creates the application's tables. */
  LedgerContext withTables() {
    new TransactionTemplate(new DataSourceTransactionManager(pool))
        .executeWithoutResult(open -> {
          jdbc().execute(Ledger.TABLE);
          jdbc().execute("create table booking (entry bigint primary key)");
        });
    return this;
  }

  LedgerContext start() {
    return start(new DataSourceTransactionManager(pool));
  }

  LedgerContext start(PlatformTransactionManager manager) {
    beans.registerBean("manager", PlatformTransactionManager.class, () -> manager);
    return refresh();
  }

  LedgerContext startWithJpa() {
    beans.registerBean(
        "jpa",
        LocalContainerEntityManagerFactoryBean.class,
        () -> {
          var factory = new LocalContainerEntityManagerFactoryBean();
          factory.setDataSource(pool);
          factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
          factory.setManagedTypes(PersistenceManagedTypes.of(Booking.class.getName()));
          factory.setJpaPropertyMap(Map.of("jakarta.persistence.validation.mode", "none"));
          return factory;
        });
    beans.registerBean(
        "manager",
        PlatformTransactionManager.class,
        () -> new JpaTransactionManager(beans.getBean(EntityManagerFactory.class)));
    return refresh();
  }

  private LedgerContext refresh() {
    beans.register(Parts.class);
    beans.refresh();
    return this;
  }

  StoredTasks tasks() {
    return beans.getBean(StoredTasks.class);
  }

  Ledger ledger() {
    return beans.getBean(Ledger.class);
  }

  JdbcTemplate jdbc() {
    return new JdbcTemplate(pool);
  }

  TransactionTemplate transaction() {
    return transaction(TransactionDefinition.PROPAGATION_REQUIRED);
  }

  TransactionTemplate transaction(int propagation) {
    TransactionTemplate template =
        new TransactionTemplate(beans.getBean("manager", PlatformTransactionManager.class));
    template.setPropagationBehavior(propagation);
    return template;
  }

  /** Enqueues a note in the thread's transaction, if there is one. */
  TaskId<String> note(long entry) {
    return tasks().enqueue(Ledger.NOTE.with(entry));
  }

  /** Enqueues a note in a transaction that commits. */
  TaskId<String> commitNote(long entry) {
    return transaction().execute(open -> note(entry));
  }

  /** Leaves the insert to the flush at the commit. */
  Booking persist(long entry) {
    Booking booking = new Booking();
    booking.entry = entry;
    SharedEntityManagerCreator.createSharedEntityManager(beans.getBean(EntityManagerFactory.class))
        .persist(booking);
    return booking;
  }

  String result(TaskId<String> id) throws Exception {
    return tasks().result(id).get(Deadline.HEALED);
  }

  int count(String rows) {
    return jdbc().queryForObject("select count(*) from " + rows, Integer.class);
  }

  int effects(long entry) {
    return count("effect where entry = " + entry);
  }

  void awaitEmptyOutbox() {
    Deadline.await("the outbox is empty", Deadline.HEALED, () -> count("warren_outbox") == 0);
  }

  /** A later task goes the whole way first, so these would have reached the store. */
  void assertNoSuchTasks(List<TaskId<String>> ids) throws Exception {
    result(commitNote(newEntry()));
    awaitEmptyOutbox();
    assertThat(ids).isNotEmpty().allSatisfy(id -> assertThat(tasks().find(id)).isEmpty());
  }

  @Override
  public void close() {
    beans.close();
    pool.close();
  }
}
