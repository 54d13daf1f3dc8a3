package dev.warren.producer.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.engine.console.ConsoleSessions;
import dev.warren.engine.db.Database;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.producer.security.SecuritySettings.Key;
import dev.warren.producer.web.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.ColumnMapRowMapper;
import org.springframework.security.core.AuthenticationException;

class SessionsTest {

  private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");
  private static final String KEY = "wrn_" + "k".repeat(43);
  private static final String WRONG = "wrn_" + "w".repeat(43);
  private static final String ADDRESS = "192.0.2.1";

  private final Database database = StoreFixture.memory().database; // of all producers
  private long nanos;

  /** A producer with a key of these scopes. */
  private Sessions producer(Instant now, String name, String... scopes) {
    Key key = new Key(HexFormat.of().formatHex(ApiKey.hash(KEY)), List.of(scopes));
    return producer(now, Map.of(name, key));
  }

  private Sessions producer(Instant now, Map<String, Key> keys) {
    return new Sessions(
        new ConsoleSessions(database),
        new ApiKeys(keys),
        null,
        Clock.fixed(now, ZoneOffset.UTC),
        () -> nanos);
  }

  @Test
  void aSessionHasTheScopesThatTheSettingsGiveItsKeyNow() {
    String session = producer(NOON, "ops", "read").openWithKey(KEY, ADDRESS).value();

    Optional<Caller> caller = producer(NOON, "ops", "read", "cancel").callerWith(session);

    assertThat(caller).map(Caller::getName).contains("ops");
    assertThat(caller.orElseThrow().getAuthorities())
        .extracting("authority")
        .containsExactlyInAnyOrder("SCOPE_read", "SCOPE_cancel");
  }

  @Test
  void aSessionEndsWithItsKeyAlsoIfTheNameHasANewOne() {
    String session = producer(NOON, "ops", "read").openWithKey(KEY, ADDRESS).value();

    assertThat(producer(NOON, Map.of()).callerWith(session)).isEmpty();
    Key other = new Key(HexFormat.of().formatHex(ApiKey.hash(WRONG)), List.of("read"));
    assertThat(producer(NOON, Map.of("ops", other)).callerWith(session)).isEmpty();
  }

  @Test
  void aSessionEndsAfterTwelveHours() {
    String session = producer(NOON, "ops", "read").openWithKey(KEY, ADDRESS).value();
    Instant end = NOON.plus(Duration.ofHours(12));

    assertThat(producer(end.minusMillis(1), "ops", "read").callerWith(session)).isPresent();
    assertThat(producer(end, "ops", "read").callerWith(session)).isEmpty();
  }

  @Test
  void anotherProducerNoticesTheEndOfASessionWithinTenSeconds() {
    Sessions one = producer(NOON, "ops", "read");
    Sessions other = producer(NOON, "ops", "read");
    String session = one.openWithKey(KEY, ADDRESS).value();
    assertThat(one.callerWith(session)).isPresent();
    assertThat(other.callerWith(session)).isPresent();

    one.close(session);

    assertThat(one.callerWith(session)).isEmpty();
    nanos += Sessions.REREAD.toNanos();
    assertThat(other.callerWith(session)).isEmpty();
  }

  @Test
  void theDatabaseHasNothingThatOpensTheConsole() {
    String session = producer(NOON, "ops", "read").openWithKey(KEY, ADDRESS).value();

    assertThat(
            database
                .standalone("select * from console_session")
                .query(new ColumnMapRowMapper())
                .list()
                .toString())
        .contains("ops")
        .doesNotContain(session, KEY);
  }

  @Test
  void afterFiveFailuresAnAddressWaitsAlsoWithTheRightKey() {
    Sessions sessions = producer(NOON, "ops", "read");
    for (int i = 0; i < 5; i++) {
      assertThat(sessions.openWithKey(KEY, ADDRESS)).isNotNull(); // no failure
      assertThatThrownBy(() -> sessions.openWithKey(WRONG, ADDRESS))
          .isInstanceOf(AuthenticationException.class);
    }

    assertThatThrownBy(() -> sessions.openWithKey(KEY, ADDRESS))
        .isInstanceOfSatisfying(
            ProblemException.class,
            refused ->
                assertThat(refused.response().getHeaders().getFirst("Retry-After"))
                    .isEqualTo("60"));
    assertThat(sessions.openWithKey(KEY, "192.0.2.2")).isNotNull();
    nanos += Duration.ofSeconds(59).toNanos();
    assertThatThrownBy(() -> sessions.openWithKey(KEY, ADDRESS))
        .isInstanceOf(ProblemException.class);
    nanos += Duration.ofSeconds(1).toNanos();
    assertThat(sessions.openWithKey(KEY, ADDRESS)).isNotNull();
  }
}
