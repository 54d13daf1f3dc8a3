package dev.warren.engine.schedule;

import dev.warren.engine.schema.StoreFixture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class H2SchedulesTest extends SchedulesContract {

  @Override
  protected DataSource emptyDatabase() {
    return StoreFixture.migratedMemory();
  }
}
