package dev.warren.engine.bulk;

import dev.warren.engine.result.TaskRevoker;
import dev.warren.engine.task.TaskCapacity;
import java.time.Clock;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Assembles what executes bulk operations. A read-only producer leaves them to others. */
@Configuration(proxyBeanMethods = false)
@Import({Erasure.class, BrokerCopies.class})
class BulkConfiguration {

  @Bean(destroyMethod = "close")
  BulkLoop bulkLoop(
      BulkOperations operations,
      Erasure erasure,
      TaskRevoker workers,
      TaskCapacity capacity,
      @Value("${warren.producer.read-only:false}") boolean isReadOnly,
      Clock clock) {
    BulkLoop loop = new BulkLoop(operations, erasure, workers::revokeAll, capacity, clock);
    if (!isReadOnly) {
      loop.start();
    }
    return loop;
  }
}
