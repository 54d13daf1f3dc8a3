package dev.warren.rabbit.connection;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.concurrent.Threads;
import dev.warren.logging.ErrorText;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one connection to the broker open. A lost connection is opened again, with everything that
 * was kept open on it.
 *
 * <p>The AMQP client's own recovery is not used. It hides when a channel closed, and with it which
 * publishes are unknown and which deliveries are void.
 *
 * <ul>
 *   <li>L1: Connections are made and {@link Opener}s run on one thread, the supervisor's.
 *   <li>L2: Every opener runs once on each connection, and once more after requests to reopen it.
 *       An opener that throws runs again with back-off.
 *   <li>L3: After every failed attempt, even with an {@link Error}, another attempt follows. It
 *       also follows if nobody reported that the connection was lost.
 *   <li>L4: An attempt to connect, and every call to the broker, has a timeout, which the factory
 *       sets.
 *   <li>L5: A connection or a channel that is lost soon after it was opened counts as a failed
 *       attempt. So nothing that the broker keeps refusing is repeated without back-off.
 * </ul>
 */
public final class BrokerLink implements AutoCloseable {

  /** Connects, as {@link FrameGuard#connect}. */
  @FunctionalInterface
  public interface Connector {
    Connection connect(String name) throws IOException, TimeoutException;
  }

  /** Opens a channel with its declarations and consumers, which the link keeps open. */
  @FunctionalInterface
  public interface Opener {
    /** If kept open, runs on the supervisor's thread, on each new connection. */
    void open(Connection connection) throws IOException, TimeoutException;
  }

  private static final Logger log = LoggerFactory.getLogger(BrokerLink.class);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  /** What has stayed open for this time has succeeded (L5). */
  private static final Duration PROVEN = Duration.ofSeconds(2);

  private final String name;
  private final ConnectionFactory factory;
  private volatile List<Address> addresses; // in the order of attempts; written by the supervisor
  private final Connector connector;
  private final LeaderlessQueues leaderless;
  private final ScheduledExecutorService supervisor;
  private final List<Kept> kept = new CopyOnWriteArrayList<>();

  private volatile @Nullable Connection current; // written by the supervisor
  private volatile @Nullable String blockedReason; // written by the connection's reader
  private volatile boolean closed;
  private volatile long lastOutageMillis;
  private final Backoff backoff = new Backoff(FIRST_PAUSE, LONGEST_PAUSE); // supervisor only
  private Deadline proven = Deadline.in(Duration.ZERO); // supervisor only: of the connection
  private boolean lostEarly; // supervisor only: the connection before was not proven
  private boolean isFailureLogged; // supervisor only
  private boolean connectsLater; // supervisor only: an attempt is due
  private boolean started; // supervisor only

  public BrokerLink(String name, ConnectionFactory factory, List<Address> addresses) {
    this(name, factory, addresses, null);
  }

  public BrokerLink(
      String name,
      ConnectionFactory factory,
      List<Address> addresses,
      @Nullable Connector connector) {
    this(name, factory, addresses, connector, null);
  }

  /** A second link to the same broker, which avoids the same queues. */
  public BrokerLink(String name, BrokerLink first) {
    this(name, first.factory, first.addresses, null, first.leaderless);
  }

  private BrokerLink(
      String name,
      ConnectionFactory factory,
      List<Address> addresses,
      @Nullable Connector connector,
      @Nullable LeaderlessQueues shared) {
    this.name = name;
    this.factory = factory;
    this.addresses = List.copyOf(addresses);
    this.connector =
        connector == null ? one -> FrameGuard.connect(factory, this.addresses, one) : connector;
    List<Connector> nodes =
        connector != null
            ? List.of(connector)
            : addresses.stream()
                .<Connector>map(node -> one -> FrameGuard.connect(factory, List.of(node), one))
                .toList();
    this.leaderless = shared != null ? shared : new LeaderlessQueues(nodes, () -> closed);
    this.supervisor = Threads.scheduler("warren-" + name);
    supervisor.scheduleWithFixedDelay(
        this::connectIfForgotten,
        LONGEST_PAUSE.toMillis(),
        LONGEST_PAUSE.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  /**
   * Tries to connect once, and continues in the background if that fails.
   *
   * @return null if connected, else the reason
   */
  public @Nullable WarrenException start() {
    CompletableFuture<@Nullable WarrenException> first = new CompletableFuture<>();
    run(() -> {
      started = true;
      first.complete(connect());
    });
    return first.join();
  }

  /**
   * Runs an opener now, and again on every later connection.
   *
   * @return completes when the opener first succeeded, or exceptionally with the first attempt's
   *     failure; the link keeps trying either way
   */
  public CompletableFuture<Void> keepOpen(Opener opener) {
    Kept entry = new Kept(opener);
    kept.add(entry);
    run(() -> open(entry));
    if (closed) { // close() may not have seen it
      entry.first.completeExceptionally(wasClosed());
    }
    return entry.first;
  }

  private WarrenException wasClosed() {
    return new BrokerUnavailableException(name + " was closed", null);
  }

  /** Runs an opener again soon, because its channel closed while the connection is open. */
  public void reopen(Opener opener) {
    for (Kept entry : kept) {
      if (entry.opener == opener) {
        entry.openedOn = null;
        run(() -> openLater(entry));
      }
    }
  }

  /** The node that this link is connected to; null if there is none. */
  public @Nullable InetSocketAddress node() {
    Connection connection = current;
    return connection == null || !connection.isOpen()
        ? null
        : new InetSocketAddress(connection.getAddress(), connection.getPort());
  }

  /**
   * Closes the connection if it is to this node, and tries the other addresses first from now on.
   * Never blocks.
   */
  public void leave(InetSocketAddress node) {
    run(() -> {
      if (node.equals(node())) {
        addresses =
            addresses.stream().sorted(Comparator.comparing(one -> isAt(one, node))).toList();
        Connection left = current;
        Threads.bounded("warren-leave", CLOSE_TIMEOUT, () -> abort(left));
      }
    });
  }

  private static boolean isAt(Address address, InetSocketAddress node) {
    return (address.getPort() < 0 || address.getPort() == node.getPort())
        && node.equals(new InetSocketAddress(address.getHost(), node.getPort()));
  }

  /** Runs an opener as {@link #keepOpen} does, and removes it after its first attempt. */
  public CompletableFuture<Void> openOnce(Opener opener) {
    return keepOpen(opener).whenComplete((done, failure) -> forget(opener));
  }

  /** Removes an opener. Its open channel stays open. */
  public void forget(Opener opener) {
    kept.removeIf(entry -> entry.opener == opener);
  }

  /**
   * When the broker last closed this link, as a stopping node does, or could not be reached again,
   * or connections broke in a row. In epoch milliseconds; 0 if never.
   */
  public long lastOutageMillis() {
    return lastOutageMillis;
  }

  /** Whether a node that stops, or an operator, has closed the connection. */
  public boolean isClosedByBroker(ShutdownSignalException cause) {
    return cause.getReason() instanceof AMQP.Connection.Close close
        && close.getReplyCode() == AMQP.CONNECTION_FORCED;
  }

  /** The queues that must not be used now. */
  public LeaderlessQueues leaderless() {
    return leaderless;
  }

  /** Whether the connection is open right now. */
  public boolean isUp() {
    Connection connection = current;
    return connection != null && connection.isOpen();
  }

  /** Why the broker accepts no messages from this connection; null if it accepts them. */
  public @Nullable String blockedReason() {
    return isUp() ? blockedReason : null;
  }

  /**
   * The connection.
   *
   * @throws BrokerUnavailableException if there is none right now
   */
  public Connection connection() {
    Connection connection = current;
    if (connection == null || !connection.isOpen()) {
      throw new BrokerUnavailableException(unreachable(), null);
    }
    return connection;
  }

  /** As {@link #connection}, but also throws while the broker accepts no messages. */
  public Connection unblockedConnection() {
    Connection connection = connection();
    String blocked = blockedReason();
    if (blocked != null) {
      throw new BrokerUnavailableException("the broker accepts no messages: " + blocked, true);
    }
    return connection;
  }

  /** Says that there is no connection, and to where. */
  public String unreachable() {
    return ConnectionFailures.unreachable(addresses, "");
  }

  /**
   * Closes the connection for good. A call to the broker that is under way fails. Takes at most
   * {@link #CLOSE_TIMEOUT}, even if the socket is stuck.
   */
  @Override
  public void close() {
    closed = true;
    supervisor.shutdownNow();
    Threads.bounded("warren-close", CLOSE_TIMEOUT, () -> abort(current));
    kept.forEach(entry -> entry.first.completeExceptionally(wasClosed()));
  }

  private static void abort(@Nullable Connection connection) {
    if (connection != null) {
      connection.abort((int) CLOSE_TIMEOUT.toMillis());
    }
  }

  // --- on the supervisor's thread --------------------------------------------------------------

  /** Connects again if the notice of a lost connection did not come. */
  private void connectIfForgotten() {
    if (started && !connectsLater && !closed && !isUp()) {
      connect();
    }
  }

  /** Connects at once after a loss, unless two connections in a row were lost early (L5). */
  private void reconnect(ShutdownSignalException cause) {
    boolean again = lostEarly && !proven.hasPassed();
    lostEarly = !proven.hasPassed();
    if (again) {
      if (cause.getReason() == null) { // the broker may have crashed, and be back within the pause
        lastOutageMillis = System.currentTimeMillis();
      }
      connectsLater = true;
      later(this::connect, backoff.next());
    } else {
      backoff.reset();
      connect();
    }
  }

  /** One loss may be reported several times; only the first report counts (L5). */
  private void openLater(Kept entry) {
    if (!entry.opensLater) {
      if (entry.proven.hasPassed()) {
        entry.losses.reset();
      }
      entry.opensLater = true;
      later(
          () -> {
            entry.opensLater = false;
            open(entry);
          },
          entry.losses.next());
    }
  }

  private @Nullable WarrenException connect() {
    connectsLater = false;
    if (closed || isUp()) {
      return null;
    }
    try {
      blockedReason = null;
      Connection connection = connector.connect(name);
      connection.addBlockedListener(this::blocked, this::unblocked);
      current = connection;
      if (closed) { // while the connection was being made
        abort(connection);
        return null;
      }
      connection.addShutdownListener(cause -> lost(connection, cause));
      log.info(
          "{}: connected to {}:{}",
          name,
          connection.getAddress().getHostAddress(),
          connection.getPort());
      proven = Deadline.in(PROVEN);
      isFailureLogged = false;
      kept.forEach(this::open);
      return null;
    } catch (Throwable e) {
      WarrenException failure = ConnectionFailures.explain(factory, addresses, e);
      if (current != null) {
        lastOutageMillis = System.currentTimeMillis();
      }
      if (!isFailureLogged) {
        log.warn("{}: {}; trying again until it answers", name, failure.getMessage());
        isFailureLogged = true;
      }
      connectsLater = true;
      later(this::connect, backoff.next());
      return failure;
    }
  }

  private void open(Kept entry) {
    Connection connection = current;
    if (closed || connection == null || !connection.isOpen() || !kept.contains(entry)) {
      return; // the next connection opens it
    }
    if (entry.openedOn == connection) {
      return; // requested twice
    }
    try {
      entry.openedOn = connection; // first: it may be lost again before open returns
      entry.opener.open(connection);
      entry.backoff.reset();
      entry.proven = Deadline.in(PROVEN);
      entry.loggedFailure = null;
      entry.first.complete(null);
    } catch (Throwable e) {
      leaderless.suspect(e);
      entry.openedOn = null;
      entry.first.completeExceptionally(
          e instanceof WarrenException ? e : ConnectionFailures.explain(factory, addresses, e));
      String what = String.valueOf(e instanceof WarrenException ? e.getMessage() : ErrorText.of(e));
      if (kept.stream().noneMatch(one -> what.equals(one.loggedFailure))) {
        log.warn("{}: {}; trying again", name, what);
      }
      entry.loggedFailure = what;
      later(() -> open(entry), entry.backoff.next());
    }
  }

  private void run(Runnable action) {
    later(action, Duration.ZERO);
  }

  private void later(Runnable action, Duration pause) {
    Threads.later(supervisor, pause.toMillis(), action);
  }

  // --- on the connection's reader thread -------------------------------------------------------

  private void lost(Connection connection, ShutdownSignalException cause) {
    leaderless.connectionLost(ErrorText.of(cause)); // also if the next connection is open already
    if (isClosedByBroker(cause)) {
      lastOutageMillis = System.currentTimeMillis();
    }
    if (closed || connection != current) {
      return;
    }
    log.warn("{}: connection lost: {}", name, ErrorText.of(cause));
    run(() -> reconnect(cause));
  }

  private void blocked(String reason) {
    log.warn("{}: the broker accepts no messages: {}", name, reason);
    blockedReason = reason;
  }

  private void unblocked() {
    log.info("{}: the broker accepts messages again", name);
    blockedReason = null;
  }

  private static final class Kept {
    final Opener opener;
    final CompletableFuture<Void> first = new CompletableFuture<>();
    volatile @Nullable Connection openedOn; // cleared to have it opened again
    final Backoff backoff = new Backoff(FIRST_PAUSE, LONGEST_PAUSE); // supervisor only
    final Backoff losses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE); // supervisor only
    Deadline proven = Deadline.in(Duration.ZERO); // supervisor only
    boolean opensLater; // supervisor only
    @Nullable String loggedFailure; // supervisor only

    Kept(Opener opener) {
      this.opener = opener;
    }
  }
}
