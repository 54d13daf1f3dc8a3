package dev.warren.rabbit.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.impl.LongStringHelper;
import dev.warren.wire.step.Ticket;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RepublishingTest {
  private static Object claimInCopyOf(Object claim) {
    BasicProperties original =
        new BasicProperties.Builder().headers(Map.of(Ticket.CLAIM, claim)).build();
    return Republishing.copy(original, Map.of(), 4096).getHeaders().get(Ticket.CLAIM);
  }

  @Test
  void eachCopyExtendsALineageUpToItsBound() {
    String lineage = Ticket.descendant("");
    for (int copies = 1; copies <= 64; copies++) {
      String next = (String) claimInCopyOf(LongStringHelper.asLongString(lineage));
      assertThat(next).startsWith(lineage).isNotEqualTo(claimInCopyOf(lineage));
      lineage = next;
    }
    assertThat(claimInCopyOf(lineage)).isEqualTo(lineage);
    assertThat(claimInCopyOf(true)).isEqualTo(true);
  }
}
