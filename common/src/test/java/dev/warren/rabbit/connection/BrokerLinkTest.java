package dev.warren.rabbit.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Method;
import com.rabbitmq.client.ShutdownListener;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.WarrenException;
import dev.warren.concurrent.Threads;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a link does when an attempt ends with an Error; what it does with a broker is tested there.
 */
class BrokerLinkTest {

  private static final long SECONDS = 20;

  private final CountDownLatch attempts = new CountDownLatch(3);

  private BrokerLink failing() {
    return new BrokerLink(
        "test",
        new ConnectionFactory(),
        List.of(new Address("localhost")),
        name -> {
          attempts.countDown();
          throw new OutOfMemoryError("unable to create native thread");
        });
  }

  @Test
  void anErrorWhileConnectingIsTriedAgain() throws Exception {
    try (BrokerLink link = failing()) {
      link.start();

      assertThat(attempts.await(SECONDS, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void anErrorWhileConnectingDoesNotKeepTheStartWaiting() throws Exception {
    try (BrokerLink link = failing()) {
      WarrenException failure =
          CompletableFuture.supplyAsync(link::start).get(SECONDS, TimeUnit.SECONDS);

      assertThat(failure).hasMessageContaining("unable to create native thread");
    }
  }

  @Test
  void whatIsToBeKeptOpenAfterTheEndFailsInsteadOfWaitingForEver() {
    BrokerLink link = failing();
    link.close();

    assertThat(link.keepOpen(connection -> {}))
        .failsWithin(SECONDS, TimeUnit.SECONDS)
        .withThrowableOfType(ExecutionException.class)
        .withMessageContaining("was closed");
  }

  /** The broker may be back before the pause ends, so no attempt to connect would fail. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPauseAfterConnectionsThatBreakIsAnOutageUnlessTheBrokerGaveAReason(boolean hasReason)
      throws Exception {
    Method reason = hasReason ? new AMQP.Connection.Close.Builder().replyCode(541).build() : null;
    BlockingQueue<Runnable> breaks = new LinkedBlockingQueue<>();
    BrokerLink.Connector connector =
        name -> {
          Connection connection = mock(Connection.class);
          when(connection.getAddress()).thenReturn(InetAddress.getLoopbackAddress());
          ShutdownSignalException cause = new ShutdownSignalException(true, false, reason, name);
          doAnswer(call ->
                  breaks.add(() -> call.<ShutdownListener>getArgument(0).shutdownCompleted(cause)))
              .when(connection)
              .addShutdownListener(any());
          return connection;
        };
    try (BrokerLink link =
        new BrokerLink("test", new ConnectionFactory(), List.of(new Address("a")), connector)) {
      link.start();
      breaks.poll(SECONDS, TimeUnit.SECONDS).run();
      Runnable second = breaks.poll(SECONDS, TimeUnit.SECONDS);
      assertThat(link.lastOutageMillis()).as("the broker answered at once").isZero();

      second.run();

      assertThat(breaks.poll(SECONDS, TimeUnit.SECONDS)).isNotNull();
      assertThat(link.lastOutageMillis() == 0).isEqualTo(hasReason);
    }
  }

  @Test
  void whatIsRepeatedGoesOnAfterAnError() throws Exception {
    ScheduledExecutorService timer = Threads.scheduler("test");
    try {
      timer.scheduleWithFixedDelay(
          () -> {
            attempts.countDown();
            throw new OutOfMemoryError("test");
          },
          1,
          1,
          TimeUnit.MILLISECONDS);

      assertThat(attempts.await(SECONDS, TimeUnit.SECONDS)).isTrue();
    } finally {
      timer.shutdownNow();
    }
  }
}
