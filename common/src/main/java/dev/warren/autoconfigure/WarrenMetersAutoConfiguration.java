package dev.warren.autoconfigure;

import dev.warren.Warren;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/** The meters of a client, if the application has Micrometer. */
@AutoConfiguration(after = WarrenAutoConfiguration.class)
@ConditionalOnClass(MeterBinder.class)
@ConditionalOnBean(Warren.class)
public class WarrenMetersAutoConfiguration {

  @Bean
  MeterBinder warrenClientMeters(ObjectProvider<Warren> clients) {
    return registry ->
        FunctionCounter.builder(
                "warren.tasks.unaccepted",
                clients,
                all -> all.stream().mapToLong(Warren::unacceptedTasks).sum())
            .description("Tasks of this client that have failed without the broker's acceptance")
            .register(registry);
  }
}
