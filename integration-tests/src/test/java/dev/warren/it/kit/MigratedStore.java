package dev.warren.it.kit;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.schema.StoreFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.util.function.SingletonSupplier;

/** An empty store on H2, which a JVM migrates once and then copies for each producer. */
final class MigratedStore {

  private static final String FILE = "producer.mv.db";
  private static final SingletonSupplier<Path> TEMPLATE =
      SingletonSupplier.of(MigratedStore::migrate);

  private MigratedStore() {}

  /** Creates a producer's data folder with a copy, unless the folder exists. */
  static void copyTo(Path folder) {
    if (!Files.exists(folder)) {
      try {
        Files.copy(TEMPLATE.obtain(), Files.createDirectories(folder).resolve(FILE));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static Path migrate() {
    Path folder = LoggedProcess.folder().resolve(TestBroker.uniqueName("store-template"));
    try (HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl(
          "jdbc:h2:file:%s/producer;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE".formatted(folder));
      StoreFixture.upgrade(pool);
    }
    return folder.resolve(FILE);
  }
}
