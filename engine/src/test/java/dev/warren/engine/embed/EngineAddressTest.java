package dev.warren.engine.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import dev.warren.engine.db.PoolCredentials;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Nothing here connects to a server. */
class EngineAddressTest {
  private static final String SHOP = "jdbc:postgresql://127.0.0.1/shop";
  private static final EngineSettings DEFAULTS = new EngineSettings(null, null, null, null);

  @Test
  void theEngineTakesAddressAndUserOfTheApplicationIntoAPoolOfItsOwn() {
    HikariDataSource application = application(SHOP, "shop");
    application.setMaximumPoolSize(3);

    HikariDataSource pool = pool(DEFAULTS, application);

    assertThat(List.of(pool.getJdbcUrl(), pool.getUsername(), pool.getPassword()))
        .containsExactly(SHOP, "shop", "secret");
    assertThat(List.of(pool.getMaximumPoolSize(), application.getMaximumPoolSize()))
        .containsExactly(10, 3);
  }

  @Test
  void itAsksTheApplicationsSourceForTheCredentialsOfEachConnection() {
    HikariDataSource application = application(SHOP, "shop");
    DriverManagerDataSource other = new DriverManagerDataSource(SHOP, "shop", "secret");
    HikariDataSource pool = pool(DEFAULTS, application);
    HikariDataSource besideOther = pool(DEFAULTS, other);
    HikariDataSource withOwnUser =
        pool(
            new EngineSettings(null, null, null, new EngineSettings.Address(null, "own", "kept")),
            application);

    application.setCredentialsProvider(() -> Credentials.of("shop-2", "from a vault"));
    other.setPassword("rotated");

    assertThat(PoolCredentials.of(pool).getUsername()).isEqualTo("shop-2");
    assertThat(PoolCredentials.of(pool).getPassword()).isEqualTo("from a vault");
    assertThat(PoolCredentials.of(besideOther).getPassword()).isEqualTo("rotated");
    assertThat(PoolCredentials.of(withOwnUser).getPassword()).isEqualTo("kept");
  }

  @Test
  void besideAnH2ItHasASecondOne() {
    assertThat(pool(DEFAULTS, application("jdbc:h2:./data/shop;MODE=MySQL", "sa")).getJdbcUrl())
        .startsWith("jdbc:h2:file:./data/shop-warren;")
        .doesNotContain("MySQL");
    assertThat(pool(DEFAULTS, new DriverManagerDataSource("jdbc:h2:mem:shop")).getJdbcUrl())
        .startsWith("jdbc:h2:mem:shop-warren;");
  }

  @ParameterizedTest
  @ValueSource(strings = {"async:", "file:async:", "retry:", "split:28:nio:"})
  void theWayInWhichH2OpensAFileDoesNotMoveTheStore(String access) {
    assertThat(pool(DEFAULTS, application("jdbc:h2:" + access + "/data/shop", "sa")).getJdbcUrl())
        .startsWith("jdbc:h2:file:/data/shop-warren;");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ";CIPHER=AES"})
  void aNewStoreIsEncryptedLikeItsApplicationAndStaysAsItIs(String atFirst, @TempDir Path folder)
      throws IOException {
    int starts = 0;
    for (String options : List.of(atFirst, ";CIPHER=AES")) {
      HikariDataSource application = application("jdbc:h2:" + folder + "/shop" + options, "sa");
      application.setPassword("of-file of-user");
      try (HikariDataSource store = pool(DEFAULTS, application)) {
        JdbcTemplate jdbc = new JdbcTemplate(store);
        jdbc.execute(
            "create table if not exists note (text varchar); insert into note values ('in the clear')");
        assertThat(jdbc.queryForList("select * from note")).hasSize(++starts);
      }
    }

    assertThat(
            Files.readString(folder.resolve("shop-warren.mv.db"), StandardCharsets.ISO_8859_1)
                .contains("in the clear"))
        .isEqualTo(atFirst.isEmpty());
  }

  @Test
  void aSchemaThatWouldBecomeTheApplicationsStopsTheStart() {
    for (DataSource application :
        List.of(application(SHOP, "warren"), application(SHOP + "?currentSchema=warren", "shop"))) {
      assertThatThrownBy(() -> pool(DEFAULTS, application))
          .hasMessageContaining("warren.engine.schema");
    }
    assertThat(
            pool(new EngineSettings(null, "tasks", null, null), application(SHOP, "warren"))
                .getJdbcUrl())
        .isEqualTo(SHOP);
  }

  @Test
  void anApplicationOnDb2NamesAnotherDatabaseWhichNeverGetsItsPassword() {
    HikariDataSource application = application("jdbc:db2://127.0.0.1/shop?password=secret", "shop");
    assertThatThrownBy(() -> pool(DEFAULTS, application))
        .hasMessageContainingAll("jdbc:db2", "warren.engine.datasource.url")
        .hasMessageNotContaining("secret");

    HikariDataSource pool =
        pool(
            new EngineSettings(null, null, null, new EngineSettings.Address(SHOP, null, null)),
            application);

    assertThat(pool.getJdbcUrl()).isEqualTo(SHOP);
    assertThat(pool.getPassword()).isNull();
  }

  private static HikariDataSource application(String url, String user) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setUsername(user);
    pool.setPassword("secret");
    return pool;
  }

  private static HikariDataSource pool(EngineSettings settings, DataSource application) {
    return EngineAddress.pool(
        settings,
        new StaticListableBeanFactory(Map.of("source", application))
            .getBeanProvider(DataSource.class));
  }
}
