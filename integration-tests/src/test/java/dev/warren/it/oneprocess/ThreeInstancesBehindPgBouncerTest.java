package dev.warren.it.oneprocess;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.TestPgBouncer;
import dev.warren.it.kit.TestPostgres;
import org.junit.jupiter.api.Tag;

/** The same faults, with all connections through PgBouncer in transaction mode. */
@Tag(Ci.SLOW)
class ThreeInstancesBehindPgBouncerTest extends ThreeInstancesCrashTest {
  /** Each running once task holds a connection. By default, a failed login pauses all for 15 s. */
  private static final String SETTINGS = "default_pool_size = 20\nserver_login_retry = 1";

  @Override
  OwnServer startDatabase() {
    TestPostgres server = TestPostgres.own();
    TestPgBouncer bouncer = new TestPgBouncer(server, SETTINGS);
    return new OwnServer(
        bouncer.to(server.url()) + "?prepareThreshold=0", // for the application's own pool
        server::kill9,
        server::start,
        server::setReadOnly,
        () -> {
          bouncer.close();
          server.close();
        });
  }
}
