package dev.warren.engine.bulk;

import dev.warren.engine.capacity.TaskCapacity;
import dev.warren.engine.outbox.OutboxRelay;
import dev.warren.engine.result.StoredCancellations;
import dev.warren.engine.store.jdbc.BulkOperations;
import java.time.Clock;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Assembles what executes bulk operations. A read-only producer leaves them to others. */
@Configuration(proxyBeanMethods = false)
class BulkConfiguration {

  @Bean(destroyMethod = "close")
  BulkLoop bulkLoop(
      BulkOperations operations,
      StoredCancellations cancellations,
      TaskCapacity capacity,
      OutboxRelay relay,
      @Value("${warren.producer.read-only:false}") boolean isReadOnly,
      Clock clock) {
    BulkLoop loop =
        new BulkLoop(
            operations,
            cancellations::revoke,
            cancellations::notifyCallers,
            capacity,
            relay::wake,
            clock);
    if (!isReadOnly) {
      loop.start();
    }
    return loop;
  }
}
