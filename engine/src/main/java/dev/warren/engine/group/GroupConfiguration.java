package dev.warren.engine.group;

import dev.warren.WarrenSettings;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.GroupProperties;
import dev.warren.engine.accept.CallerTrace;
import dev.warren.engine.db.Database;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import java.time.Duration;
import java.util.function.BooleanSupplier;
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
      GroupLifecycle store,
      QueryStore queries,
      TaskCapacity capacity,
      WireFormat wire,
      WarrenSettings settings,
      Clock clock,
      ObjectProvider<CallerTrace> trace) {
    int maxMessageBytes = settings.maxMessageBytes();
    return new Groups(
        store,
        queries,
        capacity,
        wire,
        maxMessageBytes,
        clock,
        trace.getIfAvailable(() -> () -> null));
  }

  /** The scheduler itself is no bean: Spring would give it other work. */
  @Bean
  AutoCloseable groupReleases(GroupLifecycle groups, Database database, Clock clock) {
    BooleanSupplier job = SerialScheduler.once(() -> groups.releaseForgotten(clock.instant()));
    SerialScheduler scheduler = new SerialScheduler("warren-group-releases");
    scheduler.whileBusy(Duration.ofSeconds(1), database.jobs().watching("group-releases", job));
    return () -> scheduler.close();
  }
}
