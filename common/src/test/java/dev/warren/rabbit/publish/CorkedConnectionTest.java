package dev.warren.rabbit.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.rabbit.connection.FrameGuard;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CorkedConnectionTest {

  private final Connection connection = proxy(Connection.class, null);

  /** Else the broker never sees what {@code abort} waits for the answer to. */
  @Test
  void aChannelIsAbortedInTheMiddleWithFlushes() throws Exception {
    boolean[] cork = new boolean[3];

    FrameGuard.cork(
        connection,
        () -> {
          cork[0] = FrameGuard.isCorked(connection);
          FrameGuard.uncork(() -> cork[1] = FrameGuard.isCorked(connection));
          cork[2] = FrameGuard.isCorked(connection);
        });

    assertThat(cork).containsExactly(true, false, true);
    assertThat(FrameGuard.isCorked(connection)).isFalse();
  }

  @Test
  void aMessageThatCannotBeWrittenAbortsTheChannelApart() {
    boolean[] abortedTogether = {true};
    Channel channel =
        (Channel)
            Proxy.newProxyInstance(
                Channel.class.getClassLoader(),
                new Class<?>[] {Channel.class},
                (self, method, args) ->
                    switch (method.getName()) {
                      case "getConnection" -> connection;
                      case "getNextPublishSeqNo" -> 1L;
                      case "isOpen" -> true;
                      case "basicPublish" -> throw new IllegalArgumentException("test");
                      case "abort" -> {
                        abortedTogether[0] = FrameGuard.isCorked(connection);
                        yield null;
                      }
                      default -> null;
                    });
    ConfirmChannel confirms = new ConfirmChannel(channel, () -> {}, message -> {});
    Outgoing message =
        new Outgoing(
            "q", new com.rabbitmq.client.AMQP.BasicProperties(), new byte[0], Long.MAX_VALUE, true);

    confirms.cork(() -> confirms.write(message));

    assertThat(abortedTogether[0]).isFalse();
    assertThat(message.outcome()).isCompletedExceptionally();
  }

  private static <T> T proxy(Class<T> type, @Nullable Object answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, args) -> method.getName().equals("hashCode") ? 1 : answer));
  }
}
