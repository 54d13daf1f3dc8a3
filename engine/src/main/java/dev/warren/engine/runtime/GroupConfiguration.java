package dev.warren.engine.runtime;

import dev.warren.engine.GroupProperties;
import dev.warren.engine.ProducerProperties;
import dev.warren.engine.capacity.TaskCapacity;
import dev.warren.engine.outbox.OutboxRelay;
import dev.warren.engine.result.GroupWatch;
import dev.warren.engine.store.QueryStore;
import dev.warren.engine.store.SubmissionStore;
import dev.warren.engine.submit.CallerTrace;
import dev.warren.engine.submit.Groups;
import dev.warren.rabbit.Broker;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires what takes groups. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(GroupProperties.class)
class GroupConfiguration {

  @Bean
  Groups groups(
      SubmissionStore store,
      QueryStore queries,
      TaskCapacity capacity,
      WireFormat wire,
      Broker broker,
      OutboxRelay relay,
      Clock clock,
      ObjectProvider<CallerTrace> trace) {
    int maxMessageBytes = broker.settings().maxMessageBytes();
    return new Groups(
        store,
        queries,
        capacity,
        wire,
        maxMessageBytes,
        relay::wake,
        clock,
        trace.getIfAvailable(() -> () -> null));
  }

  @Bean
  GroupWatch groupWatch(ProducerProperties properties, QueryStore store) {
    return new GroupWatch(properties.maxWaiters(), store);
  }
}
