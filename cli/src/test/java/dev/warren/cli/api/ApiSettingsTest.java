package dev.warren.cli.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.cli.exit.CliException;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The producer's address has one order of precedence, and tokens stay private. */
class ApiSettingsTest {

  @TempDir private Path home;

  private Path profiles;

  @BeforeEach
  void writeProfiles() throws IOException {
    profiles = home.resolve(".config/warren/config.properties");
    Files.createDirectories(profiles.getParent());
    Files.writeString(
        profiles,
        "default.url=http://default:1\nprod.url=https://prod\nprod.token-file=prod.token");
    Files.writeString(profiles.resolveSibling("prod.token"), "wrn_secret\n");
    protect(profiles, "rw-------");
    protect(profiles.resolveSibling("prod.token"), "rw-------");
  }

  private final List<String> warnings = new ArrayList<>();

  @Test
  void theOptionComesFirstThenTheVariableThenTheProfile() {
    Map<String, String> variable =
        Map.of("HOME", home.toString(), "WARREN_URL", "http://variable:2");

    assertThat(url("http://option:3/", variable)).isEqualTo("http://option:3");
    assertThat(url(null, variable)).isEqualTo("http://variable:2");
    assertThat(url(null, Map.of("HOME", home.toString()))).isEqualTo("http://default:1");
  }

  @Test
  void withoutAnyOfThemTheStackOfTheCheckoutIsUsed() throws IOException {
    Files.delete(profiles);
    Files.writeString(home.resolve("api.url"), "http://127.0.0.1:8085\n");

    ApiSettings settings =
        ApiSettings.find(null, null, home, Map.of("HOME", home.toString()), warnings::add);

    assertThat(settings.url()).hasToString("http://127.0.0.1:8085");
    assertThat(settings.token()).isNull();
  }

  @Test
  void theLocalKeyGoesOnlyToAnAddressThatAServerOfThisUserHasLocked() throws IOException {
    Files.delete(profiles);
    Map<String, String> environment = Map.of("HOME", home.toString());
    Path file = LocalKey.file(environment);
    Path lock = Files.createDirectories(file.resolveSibling("servers")).resolve("7f000001-8091");
    Files.writeString(file, "wrn_local\n");
    List<ApiSettings> servers =
        Stream.of(
                "http://127.0.0.1:8091/warren",
                "http://127.0.0.1:8092",
                "http://[::1]:8091",
                "http://localhost.example:8091")
            .map(url -> ApiSettings.find(url, null, null, environment, warnings::add))
            .toList();

    try (FileChannel server =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      server.lock();
      assertThat(servers)
          .map(ApiSettings::credential)
          .containsExactly("wrn_local", null, null, null);
    }

    assertThat(servers.getFirst().credential()).as("after the server's crash").isNull();
  }

  @Test
  void aProfileHasAToken() {
    ApiSettings settings =
        ApiSettings.find(null, "prod", null, Map.of("HOME", home.toString()), warnings::add);

    assertThat(settings.token()).isEqualTo("wrn_secret");
  }

  @Test
  void theTokenOfAProfileIsSentToNoOtherUrl() {
    ApiSettings settings =
        ApiSettings.find(
            "http://elsewhere", "prod", null, Map.of("HOME", home.toString()), warnings::add);

    assertThat(settings.token()).isNull();
  }

  @Test
  void aTokenThatOthersCanReadIsRefused() throws IOException {
    protect(profiles.resolveSibling("prod.token"), "rw-r--r--");

    assertThatThrownBy(() ->
            ApiSettings.find(null, "prod", null, Map.of("HOME", home.toString()), warnings::add))
        .isInstanceOf(CliException.class)
        .hasMessageContaining("chmod 600");
  }

  @Test
  void anUnknownProfileIsAnError() {
    assertThatThrownBy(() ->
            ApiSettings.find(null, "test", null, Map.of("HOME", home.toString()), warnings::add))
        .hasMessageContaining("no profile 'test'");
  }

  private String url(String option, Map<String, String> environment) {
    return ApiSettings.find(option, null, null, environment, warnings::add).url().toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void settingsAndTokenAreReadAsWindowsSavesThem(String encoding) throws IOException {
    save(
        "config.properties",
        "\uFEFFdefault.url=http://windows:1 \r\ndefault.token-file=~/.config/warren/key \r\n",
        encoding);
    save("key", "\uFEFFwrn_secret\r\n", encoding);

    ApiSettings settings =
        ApiSettings.find(null, null, null, Map.of("HOME", home.toString()), warnings::add);

    assertThat(settings)
        .isEqualTo(new ApiSettings(URI.create("http://windows:1"), "wrn_secret", null));
    assertThat(warnings).isEmpty();
  }

  @Test
  void anUnknownProfileInTheVariableIsRefused() {
    assertThatThrownBy(() -> url(null, Map.of("HOME", home.toString(), "WARREN_PROFILE", "prdo")))
        .hasMessageContaining("no profile 'prdo'");
  }

  @Test
  void settingsWithoutEffectAreNamed() throws IOException {
    save("config.properties", "prod.url=http://prod\nprod.token=wrn_secret\n", "UTF-8");

    ApiSettings.find(
        null,
        "prod",
        null,
        Map.of("HOME", home.toString(), "WARREN_URL", "http://other"),
        warnings::add);

    assertThat(String.join("\n", warnings))
        .contains("unknown setting prod.token", "WARREN_URL goes before --profile prod")
        .doesNotContain("wrn_secret");
  }

  private void save(String name, String text, String encoding) throws IOException {
    Path file = Files.createDirectories(home.resolve(".config/warren")).resolve(name);
    Files.writeString(file, text, Charset.forName(encoding));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  private static void protect(Path file, String permissions) throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
  }
}
