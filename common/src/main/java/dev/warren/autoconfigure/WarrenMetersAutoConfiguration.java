package dev.warren.autoconfigure;

import dev.warren.Warren;
import dev.warren.client.RabbitWarren;
import dev.warren.client.stored.Intake;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;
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

  @Bean
  MeterBinder warrenIntakeMeter(ObjectProvider<Warren> clients) {
    return registry ->
        Gauge.builder(
                "warren.intake.unanswered",
                () ->
                    clients.stream()
                        .filter(RabbitWarren.class::isInstance)
                        .mapToLong(client -> Intake.of(client.stored()).unanswered())
                        .sum())
            .description("Tasks that this client has left in the intake since engines fell silent")
            .register(registry);
  }

  @Bean
  @ConditionalOnBean(TransactionOutbox.class)
  MeterBinder warrenOutboxMeters(ObjectProvider<TransactionOutbox> outbox) {
    return registry -> {
      Gauge.builder("warren.jdbc.outbox.rows", () -> outbox.getObject().backlog().rows())
          .description("Committed tasks that wait in warren_outbox")
          .register(registry);
      TimeGauge.builder(
              "warren.jdbc.outbox.oldest",
              () -> outbox.getObject().backlog().age().toMillis(),
              TimeUnit.MILLISECONDS)
          .description("How long the oldest of them has waited")
          .register(registry);
    };
  }
}
