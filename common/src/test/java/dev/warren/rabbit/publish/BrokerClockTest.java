package dev.warren.rabbit.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.rabbit.connection.BrokerLink;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BrokerClockTest {

  private static final Instant NOW = Instant.parse("2026-12-18T12:00:00.700Z");

  @AutoClose
  private final BrokerLink link =
      new BrokerLink("test", new ConnectionFactory(), List.of(new Address("127.0.0.1", 1)));

  @AutoClose
  private final ConfirmedPublisher publisher =
      new ConfirmedPublisher(link, Duration.ofSeconds(1), link.leaderless());

  private final BrokerClock clock =
      new BrokerClock(link, publisher, Clock.fixed(NOW, ZoneOffset.UTC), () -> 5);

  @Test
  void aBrokerWhoseTimeMayBeTheSameChangesNothing() {
    clock.answered(NOW.truncatedTo(ChronoUnit.SECONDS), NOW.minusMillis(3));

    assertThat(clock.instant()).isEqualTo(NOW);
  }

  @Test
  void anAnswerThatTookLongSaysLessAndChangesNothing() {
    clock.answered(NOW.truncatedTo(ChronoUnit.SECONDS).minusSeconds(4), NOW.minusSeconds(5));

    assertThat(clock.instant()).isEqualTo(NOW);
  }

  @Test
  void theBrokersTimeCountsWhereItIsAnother() {
    Instant hourAhead = NOW.plus(Duration.ofHours(1));

    clock.answered(hourAhead.truncatedTo(ChronoUnit.SECONDS), NOW);

    assertThat(Duration.between(hourAhead, clock.instant()).abs())
        .isLessThan(Duration.ofSeconds(1));
  }
}
