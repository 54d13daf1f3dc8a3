package dev.warren.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.worker.WorkerProperties.ChildProperties;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ChildLauncherTest {

  private final Locale locale = Locale.getDefault();

  @AfterEach
  void restore() {
    Locale.setDefault(locale);
  }

  @Test
  void aJvmReadsItsArgumentsInAnyLanguage() {
    Locale.setDefault(Locale.GERMANY);

    assertThat(ChildLauncher.jvmArgs(settings(3))).contains("-XX:MaxRAMPercentage=16.6667");
  }

  @Test
  void whatAUserGivesComesLast() {
    assertThat(ChildLauncher.jvmArgs(settings(1, "-Xmx64m"))).last().isEqualTo("-Xmx64m");
  }

  private static ChildSettings settings(int most, String... jvmArgs) {
    return new ChildSettings(most, ChildProperties.defaults().withJvmArgs(List.of(jvmArgs)), 1024);
  }
}
