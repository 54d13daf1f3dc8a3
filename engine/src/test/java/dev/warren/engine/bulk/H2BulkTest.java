package dev.warren.engine.bulk;

import dev.warren.engine.schema.StoreFixture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class H2BulkTest extends BulkContract {

  @Override
  protected DataSource emptyDatabase() {
    return StoreFixture.migratedMemory();
  }
}
