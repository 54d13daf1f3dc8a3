package dev.warren.engine.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.schema.StoreFixture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A file of H2 on a disk that keeps only what was flushed. */
class H2FlushTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final AtomicInteger flushes = new AtomicInteger();
  private static volatile byte[] onDisk = {};
  private static volatile CompletableFuture<Boolean> diskWorks =
      CompletableFuture.completedFuture(true);

  @TempDir private Path folder;
  private HikariDataSource pool;
  private Database database;

  @BeforeEach
  void open() {
    FilePath.register(new Disk());
    pool = StoreFixture.pool("jdbc:h2:disk:" + folder + "/store;WRITE_DELAY=0", "sa", "");
    pool.setConnectionTimeout(LIMIT.toMillis());
    database = new Database(pool);
    database.sql("create table t (n int)").update();
    flushes.set(0);
  }

  @AfterEach
  void close() {
    diskWorks.complete(true);
    diskWorks = CompletableFuture.completedFuture(true);
    pool.close();
  }

  @Test
  void whatIsAcknowledgedSurvivesAPowerFailure() throws IOException {
    database.write(this::insert);
    assertThat(rowsAfterPowerFailure()).isEqualTo(1);

    insert(); // commits by itself
    assertThat(rowsAfterPowerFailure()).isEqualTo(2);
  }

  @Test
  void commitsThatWaitTogetherShareTheNextFlush() throws IOException {
    diskWorks = new CompletableFuture<>();
    CompletableFuture<Void> first = insertAsync();
    await().atMost(LIMIT).until(() -> flushes.get() == 1);
    List<CompletableFuture<Void>> later = Stream.generate(this::insertAsync).limit(5).toList();
    await().atMost(LIMIT).until(() -> rows(new JdbcTemplate(pool)) == 6);
    CompletableFuture<Void> last = insertAsync(); // has its turn after the others have ended theirs
    await().atMost(LIMIT).until(() -> rows(new JdbcTemplate(pool)) == 7);
    assertThat(later).noneMatch(CompletableFuture::isDone);

    diskWorks.complete(true);

    Stream.concat(later.stream(), Stream.of(first, last))
        .forEach(commit -> assertThat(commit).succeedsWithin(LIMIT));
    assertThat(flushes).hasValueBetween(2, 3);
    assertThat(rowsAfterPowerFailure()).isEqualTo(7);
  }

  @Test
  void aTransactionThatChangesNothingLeavesTheDiskAlone() {
    database.write(() -> database.exists("select 1 from t for update"));
    database.sql("delete from t").update();

    assertThat(flushes).hasValue(0);
  }

  @Test
  void aCommitWhoseFlushFailsHasAnUnknownOutcome() {
    diskWorks = CompletableFuture.completedFuture(false);

    assertThatThrownBy(() -> database.write(this::insert))
        .isInstanceOfSatisfying(
            StoreUnavailableException.class, e -> assertThat(e.isCertain()).isFalse());
  }

  private void insert() {
    database.sql("insert into t values (1)").update();
  }

  private CompletableFuture<Void> insertAsync() {
    return CompletableFuture.runAsync(
        () -> database.write(this::insert), job -> new Thread(job).start());
  }

  private int rowsAfterPowerFailure() throws IOException {
    Files.write(folder.resolve("copy.mv.db"), onDisk);
    return rows(
        new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:" + folder + "/copy", "sa", "")));
  }

  private static int rows(JdbcTemplate jdbc) {
    return jdbc.queryForList("select n from t").size();
  }

  /** H2 creates an instance for each path. */
  public static final class Disk extends FilePathWrapper {
    @Override
    public String getScheme() {
      return "disk";
    }

    @Override
    public FileChannel open(String mode) throws IOException {
      return new CachedFile(getBase().open(mode));
    }
  }

  private static final class CachedFile extends FileBaseDefault {
    private final FileChannel cache;

    CachedFile(FileChannel cache) {
      this.cache = cache;
    }

    @Override
    public void force(boolean metaData) throws IOException {
      ByteBuffer content = ByteBuffer.allocate((int) cache.size());
      cache.read(content, 0);
      flushes.incrementAndGet();
      if (!diskWorks.join()) {
        throw new IOException("Input/output error");
      }
      onDisk = content.array();
    }

    @Override
    public synchronized int read(ByteBuffer to, long position) throws IOException {
      return cache.read(to, position);
    }

    @Override
    public synchronized int write(ByteBuffer from, long position) throws IOException {
      return cache.write(from, position);
    }

    @Override
    public long size() throws IOException {
      return cache.size();
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
      return cache.tryLock(position, size, shared);
    }

    @Override
    protected void implTruncate(long size) throws IOException {
      cache.truncate(size);
    }

    @Override
    protected void implCloseChannel() throws IOException {
      cache.close();
    }
  }
}
