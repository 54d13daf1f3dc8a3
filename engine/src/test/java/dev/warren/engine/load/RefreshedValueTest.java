package dev.warren.engine.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

class RefreshedValueTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @Test
  void closingDuringAReadLeavesTheFileOfH2Open(@TempDir Path folder) {
    String url = "jdbc:h2:file:" + folder.resolve("store") + ";WRITE_DELAY=0";
    try (var source = new SingleConnectionDataSource(url, true)) {
      JdbcTemplate jdbc = new JdbcTemplate(source);
      jdbc.execute("create table note as select space(1000) body from system_range(1, 3000)");
      source.resetConnection();
      jdbc.execute("select 1"); // H2 opens the file anew, with no rows in memory
      CompletableFuture<Boolean> began = new CompletableFuture<>();
      CompletableFuture<Boolean> closed = new CompletableFuture<>();
      RefreshedValue<Integer> value =
          RefreshedValue.ofStore(() -> {
            began.complete(true);
            closed.join();
            return jdbc.queryForList("select body from note").size();
          });
      CompletableFuture<Integer> read = value.refresh();
      assertThat(began).succeedsWithin(TIMEOUT);

      value.close();
      closed.complete(true);

      assertThat(read.exceptionally(failure -> 0)).succeedsWithin(TIMEOUT);
      assertThat(jdbc.update("insert into note values ('last')")).isOne();
    }
  }
}
