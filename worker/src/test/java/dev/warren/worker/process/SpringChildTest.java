package dev.warren.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

class SpringChildTest {

  @Test
  void whatAChildNeedsGoesInPlaceOfWhatItsWorkerWasGiven() {
    String[] arguments =
        SpringChild.arguments(
            Map.of("spring.main.banner-mode", "log", "logging.file.name", "w.log"));

    assertThat(arguments)
        .contains("--spring.main.banner-mode=off", "--logging.file.name=")
        .doesNotContain("--spring.main.banner-mode=log", "--logging.file.name=w.log");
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

  @ParameterizedTest
  @CsvSource({
    "jdbc:postgresql://db/shop,embedded,none",
    "jdbc:h2:tcp://db/mem:shop,embedded,none",
    "jdbc:h2:mem:shop,always,create"
  })
  void aChildInitializesOnlyADatabaseOfItsOwn(String url, String scripts, String schema) {
    MockEnvironment settings =
        new MockEnvironment()
            .withProperty("spring.datasource.url", url)
            .withProperty("spring.sql.init.mode", "always")
            .withProperty("spring.jpa.hibernate.ddl-auto", "create");
    try (GenericApplicationContext child = new GenericApplicationContext()) {
      child.setEnvironment(settings);
      new SkipDatabaseInitialization().initialize(child);
    }

    assertThat(settings.getProperty("spring.sql.init.mode")).isEqualTo(scripts);
    assertThat(settings.getProperty("spring.jpa.hibernate.ddl-auto")).isEqualTo(schema);
  }
}
