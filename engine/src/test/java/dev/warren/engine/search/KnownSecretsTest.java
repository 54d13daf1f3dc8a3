package dev.warren.engine.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.db.Database;
import dev.warren.engine.schema.StoreFixture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class KnownSecretsTest {

  @Test
  void anEngineKnowsTheLatestPlacesAtItsStartWhateverOlderWorkersHaveLeftOut() {
    JsonMapper json = JsonMapper.shared();
    DataSource source = StoreFixture.migratedMemory();
    KnownSecrets first = new KnownSecrets(new Database(source));

    first.announce(json.readTree("{\"pay\": {\"args\": {\"0\": true}}}"));
    first.announce(json.readTree("{\"pay\": {\"args\": {\"1\": true}}, \"odd\": 7}"));
    first.announce(json.missingNode());

    KnownSecrets restarted = new KnownSecrets(new Database(source));
    assertThat(restarted.calls().byTask()).containsOnlyKeys("pay");
    assertThat(restarted.calls().of("pay").json()).hasToString("{\"args\":{\"1\":true}}");
  }
}
