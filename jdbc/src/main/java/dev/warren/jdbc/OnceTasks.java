package dev.warren.jdbc;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.concurrent.Threads;
import dev.warren.jdbc.OnceMarkers.Marker;
import dev.warren.logging.ErrorText;
import dev.warren.worker.Stored;
import dev.warren.worker.step.OnceTransactions;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/** Gives tasks with {@code once} their transactions, and deletes markers that have expired. */
final class OnceTasks implements OnceTransactions, AutoCloseable {
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
  private static final Set<Integer> JOINING =
      Set.of(
          TransactionDefinition.PROPAGATION_REQUIRED,
          TransactionDefinition.PROPAGATION_MANDATORY,
          TransactionDefinition.PROPAGATION_SUPPORTS,
          TransactionDefinition.PROPAGATION_NESTED);
  private static final Logger log = LoggerFactory.getLogger(OnceTasks.class);

  private final SpringTransactions transactions;
  private final Duration retention;
  private final ScheduledExecutorService timer = Threads.scheduler("warren-once-expiry");
  private final OnceHeartbeats heartbeats = new OnceHeartbeats();
  private final AtomicBoolean isExpiring = new AtomicBoolean();

  OnceTasks(SpringTransactions transactions, Duration retention) {
    this.transactions = transactions;
    this.retention = retention;
  }

  /** Takes isolation, timeout and manager from the method's {@code @Transactional}, if any. */
  @Override
  public OfTask of(String name, Class<?> type, Method method) {
    TransactionAttribute declared =
        new AnnotationTransactionAttributeSource().getTransactionAttribute(method, type);
    DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
    definition.setName(name);
    if (declared != null) {
      // The worker calls a stored method without its own advice, so this is its new transaction.
      boolean isThisOne =
          declared.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW
              && AnnotatedElementUtils.hasAnnotation(method, Stored.class);
      if (declared.isReadOnly()
          || !(isThisOne || JOINING.contains(declared.getPropagationBehavior()))) {
        throw new ConfigurationException(
            ("@Task(\"%s\", once = true) runs in the transaction that stores its result, but its"
                    + " @Transactional is read-only or leaves that transaction; use the defaults")
                .formatted(name),
            null);
      }
      definition.setIsolationLevel(declared.getIsolationLevel());
      definition.setTimeout(declared.getTimeout());
    }
    PlatformTransactionManager manager =
        transactions.managerFor(name, declared == null ? null : declared.getQualifier());
    if (isExpiring.compareAndSet(false, true)) {
      long pause = Math.min(retention.toMillis(), LONGEST_PAUSE.toMillis());
      var _ = timer.scheduleWithFixedDelay(this::expire, pause, pause, TimeUnit.MILLISECONDS);
      heartbeats.start();
    }
    return (id, item, body, isStale) ->
        new OnceRun(
                transactions,
                manager,
                definition,
                new Marker(id, name, item),
                retention,
                heartbeats)
            .run(body, isStale);
  }

  @Override
  public void forget(List<String> ids) throws SQLException {
    try {
      if (!ids.isEmpty()) {
        SqlWork.locking(
            transactions.source(), connection -> OnceMarkers.deleteWithListed(connection, ids));
      }
    } catch (SQLException e) {
      OnceRun.deferIfAway(e);
      throw e;
    }
  }

  private void expire() {
    try {
      int deleted = OnceMarkers.BATCH;
      while (deleted == OnceMarkers.BATCH && !timer.isShutdown()) {
        deleted =
            SqlWork.locking(
                transactions.source(),
                connection -> OnceMarkers.deleteExpired(connection, System.currentTimeMillis()));
      }
    } catch (SQLException e) {
      log.warn("Failed to delete old rows of warren_once ({}); trying later", ErrorText.of(e));
    }
  }

  @Override
  public void close() {
    heartbeats.close();
    Threads.finish(timer, Duration.ofSeconds(2));
  }
}
