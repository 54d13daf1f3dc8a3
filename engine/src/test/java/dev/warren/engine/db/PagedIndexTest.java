package dev.warren.engine.db;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.schema.StoreFixture;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PagedIndexTest {
  private final Database database = new Database(StoreFixture.memorySource());

  @Test
  void eachRowIsInOnePageAlsoIfOthersHaveItsKey() {
    database
        .sql("create table t (due timestamp(6) with time zone); create index on t (due)")
        .update();
    database
        .sql("insert into t select dateadd(second, \"X\" / 7, {epoch}) from system_range(0, 20999)")
        .withQueryTimeout(60)
        .update();
    PagedIndex<?> rows = PagedIndex.ofTimes("t", "true", "due");
    List<Long> pages = new ArrayList<>();

    rows.forEachPage(
        database,
        "select count(*) from " + rows.rows(),
        page -> pages.add(page.query(Long.class).single()));

    assertThat(pages).containsExactly(10_003L, 10_003L, 994L);
  }
}
