package dev.warren.worker;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.worker.WorkerProperties.ChildProperties;
import dev.warren.worker.WorkerProperties.ControlProperties;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.unit.DataSize;

class WorkerPropertiesTest {

  @Test
  @SuppressWarnings("deprecation")
  void theShorterConstructorsMeanWhatTheWithersMean() {
    DataSize memory = DataSize.ofMegabytes(1);
    ControlProperties control = new ControlProperties(List.of("revoke"));
    ChildProperties child =
        new ChildProperties(
            1,
            ofSeconds(2),
            memory,
            ofSeconds(3),
            ofSeconds(4),
            List.of("-Xmx1g"),
            List.of("KEY"),
            Path.of("cache"));

    assertThat(child)
        .isEqualTo(
            ChildProperties.defaults()
                .withMaxTasks(1)
                .withMaxAge(ofSeconds(2))
                .withMaxMemory(memory)
                .withStartTimeout(ofSeconds(3))
                .withSilence(ofSeconds(4))
                .withJvmArgs(List.of("-Xmx1g"))
                .withEnvironment(List.of("KEY"))
                .withCache(Path.of("cache")));
    assertThat(
            new WorkerProperties(
                5,
                "name",
                "mail",
                null,
                ofSeconds(6),
                ofSeconds(7),
                8,
                ofSeconds(9),
                Path.of("ready"),
                10,
                "init",
                "[1]",
                Isolation.PROCESS,
                ofSeconds(11),
                ofSeconds(12),
                child,
                true,
                control))
        .isEqualTo(
            WorkerProperties.defaults()
                .withConcurrency(5)
                .withName("name")
                .withQueue("mail")
                .withDrainTimeout(ofSeconds(6))
                .withUnknownTaskTtl(ofSeconds(7))
                .withMaxLostAttempts(8)
                .withRenewAfter(ofSeconds(9))
                .withReadyFile(Path.of("ready"))
                .withMaxTasks(10)
                .withInitializer("init")
                .withInitializerArgs("[1]")
                .withIsolation(Isolation.PROCESS)
                .withSoftTimeLimit(ofSeconds(11))
                .withTimeLimit(ofSeconds(12))
                .withChild(child)
                .withEvents(true)
                .withControl(control));
  }

  @Test
  void aWitherChecksItsValue() {
    assertThatThrownBy(() -> WorkerProperties.defaults().withConcurrency(0))
        .hasMessageContaining("warren.worker.concurrency");
  }

  @ParameterizedTest
  @ValueSource(classes = {WorkerProperties.class, ChildProperties.class, CeleryProperties.class})
  void everySettingHasAWither(Class<?> settings) {
    List<String> withers =
        Stream.of(settings.getRecordComponents())
            .map(RecordComponent::getName)
            .map(name -> "with" + name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1))
            .toList();

    assertThat(settings.getMethods()).extracting(Method::getName).containsAll(withers);
  }
}
