package dev.warren.engine.flow;

import dev.warren.engine.schema.StoreFixture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class H2UniquenessTest extends UniquenessContract {

  @Override
  protected DataSource emptyDatabase() {
    return StoreFixture.migratedMemory();
  }
}
