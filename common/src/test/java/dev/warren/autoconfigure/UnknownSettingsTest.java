package dev.warren.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.WarrenSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class UnknownSettingsTest {

  private final ApplicationContextRunner application =
      new ApplicationContextRunner().withUserConfiguration(Application.class);

  @ConfigurationProperties("warren.worker")
  record WorkerPart(Integer concurrency) {}

  @ConfigurationProperties("warren.worker")
  record AnotherWorkerPart(String name) {}

  @EnableConfigurationProperties({WarrenSettings.class, WorkerPart.class, AnotherWorkerPart.class})
  @Import(UnknownSettings.class)
  static class Application {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        "warren.queues.my.queue.max-length",
        "warren.queues.tasks.max-lenght",
        "warren.max-pendign",
        "warren.workers.concurrency",
        "warren.worker.concurency",
      })
  void aSettingThatNothingReadsStopsTheStart(String name) {
    application
        .withPropertyValues(name + "=5")
        .run(context -> assertThat(context).getFailure().hasMessageContaining(name));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "warren.queues.[my.queue].max-length=5",
        "warren.queues.tasks.maxLength=5",
        "warren.worker.concurrency=5",
        "warren.worker.name=me",
        "warren.worker.concurrency=",
        "warren.worker.enabled=false",
        "warren.worker.management.address=0.0.0.0", // read only where there is a port
        "warren.pool.process.starting=true", // set in each process of a pool
        "warren.producer.max-waiters=5", // of another process with the same configuration
        "warren.producer.service.port=8080", // made by Kubernetes
        "warren.port[5672].tcp.addr=10.0.0.1",
        "warren.url=http://localhost:8080", // variables of the command line
        "warren.token=wrn_x",
        "warren.data.dir=/var/warren",
        "warren=/opt/warren", // an environment variable of the user's own
        "other.setting=5",
      })
  void aSettingThatIsReadPasses(String setting) {
    application.withPropertyValues(setting).run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void aVariableCountsOnlyIfItBeginsLikeASetting() {
    Map<String, Object> variables =
        Map.of("WARREN_DB_PASSWORD", "x", "WARREN_PAYLOAD_KEYS_K1", "secret");
    application
        .withInitializer(context ->
            context
                .getEnvironment()
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables)))
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContaining("warren.payload.keys.k1")
                .hasMessageNotContainingAny("password", "secret"));
  }
}
