package dev.warren.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SpringChildTest {

  @Test
  void whatAChildNeedsGoesInPlaceOfWhatItsWorkerWasGiven() {
    String[] arguments =
        SpringChild.arguments(
            Map.of("spring.main.web-application-type", "servlet", "logging.file.name", "w.log"));

    assertThat(arguments)
        .contains("--spring.main.web-application-type=none", "--logging.file.name=")
        .doesNotContain("--spring.main.web-application-type=servlet", "--logging.file.name=w.log");
  }

  @Test
  void sourcesThatASettingNamesAreNotLoadedASecondTime() {
    assertThat(SpringChild.arguments(Map.of("spring.main.sources", "com.example.Tasks")))
        .contains("--spring.main.sources=");
  }

  @Test
  void otherSettingsAreItsWorkersAsTheyAre() {
    assertThat(SpringChild.arguments(Map.of("words.ignored", "${a}")))
        .contains("--words.ignored=\\${a}");
  }
}
