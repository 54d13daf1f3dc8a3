package dev.warren.engine.db;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MySqlServerTest {
  private static final String GALERA = "wsrep_on=ON wsrep_provider=libgalera_smm.so ";
  private static final String GROUP =
      "group_replication_group_name=g group_replication_single_primary_mode=";

  @ParameterizedTest
  @CsvSource({
    "version=8.0.39 aurora_version=3.08.2, Aurora MySQL 3.08.2 is based on MySQL 8.0.39",
    GROUP + "OFF, switch_to_single_primary_mode",
    GALERA + "pxc_strict_mode=ENFORCING, pxc_strict_mode=MASTER",
    GALERA + "wsrep_auto_increment_control=ON, wsrep_auto_increment_control=OFF"
  })
  void aServerThatCannotKeepTheStoreIsRefusedWithTheRemedy(String variables, String remedy) {
    assertThat(refusal(variables)).contains(remedy);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "aurora_version=8.4.7",
        GROUP + "ON",
        GALERA + "pxc_strict_mode=MASTER",
        GALERA + "wsrep_auto_increment_control=OFF",
        "wsrep_on=ON wsrep_provider=none pxc_strict_mode=DISABLED"
      })
  void aClusterWithOneWriterIsAccepted(String variables) {
    assertThat(refusal(variables)).isNull();
  }

  private static @Nullable String refusal(String variables) {
    Map<String, String> all = new HashMap<>(Map.of("version", "8.4.7"));
    for (String variable : variables.split(" ", -1)) {
      String[] parts = variable.split("=", 2);
      all.put(parts[0], parts[1]);
    }
    return new MySqlServer(all).refusal();
  }
}
