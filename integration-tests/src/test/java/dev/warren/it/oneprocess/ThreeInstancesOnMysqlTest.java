package dev.warren.it.oneprocess;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.TestMysql;
import org.junit.jupiter.api.Tag;

/** The same faults, with the store in the application's MySQL. */
@Tag(Ci.SLOW)
class ThreeInstancesOnMysqlTest extends ThreeInstancesCrashTest {
  @Override
  OwnServer startDatabase() {
    TestMysql server = TestMysql.own(TestMysql.Kind.MYSQL);
    return new OwnServer(
        server.newDatabase(), server::close, server::start, server::setReadOnly, server);
  }
}
