package dev.warren.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.engine.TaskStore;
import dev.warren.engine.db.DatabaseSettings;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.schema.ProducerDatabase;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.Updates;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The store as the shipped settings make it. */
@Tag("slow")
class StoreConfigurationTest {

  private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");

  @TempDir Path folder;

  private final ApplicationContextRunner context =
      new ApplicationContextRunner()
          .withPropertyValues(
              "spring.config.location=file:../producer/src/main/resources/warren-producer.properties")
          .withInitializer(new ConfigDataApplicationContextInitializer())
          .withConfiguration(
              AutoConfigurations.of(
                  DataSourceAutoConfiguration.class, FlywayAutoConfiguration.class))
          .withUserConfiguration(StoreConfiguration.class, ProducerDatabase.class);

  @Test
  void tasksOutliveTheProcess() {
    StoredTask task = task();
    inFolder("data")
        .run(started -> store(started).add(List.of(new NewRow(task, "[]", "{}", NOW, true, null))));

    inFolder("data").run(again -> assertThat(store(again).find(task.id())).contains(task));
  }

  @Test
  void nobodyElseCanReadTheFile() {
    inFolder("data/below")
        .run(started -> {
          assertThat(started).hasNotFailed();
          assertThat(permissions("data/below")).isEqualTo("rwx------");
          assertThat(permissions("data/below/producer.mv.db")).isEqualTo("rw-------");
        });
  }

  @Test
  void aFileSystemWithoutPosixPermissionsTakesTheFile() throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(folder.resolve("other.zip"), Map.of("create", "true"))) {
      Path file = zip.getPath("/data/producer.mv.db");
      assertThat(zip.supportedFileAttributeViews()).doesNotContain("posix");

      DatabaseSettings.createPrivately(file);
      DatabaseSettings.createPrivately(file);

      assertThat(file).exists();
    }
  }

  @Test
  void aRelativeFolderIsBelowTheWorkingDirectory() throws IOException {
    Path here = Path.of("").toAbsolutePath();
    Path data = Files.createTempDirectory(here.resolve("target"), "store");
    context
        .withPropertyValues("warren.producer.data=" + here.relativize(data))
        .run(started -> {
          assertThat(started).hasNotFailed();
          assertThat(data.resolve("producer.mv.db")).exists();
        });
  }

  @Test
  void aUrlOfOnesOwnDoesNotLoseWhatTheStoreDependsOn() {
    StoredTask task = task();
    context
        .withPropertyValues("spring.datasource.url=jdbc:h2:file:" + folder.resolve("own/db"))
        .run(started -> {
          store(started).add(List.of(new NewRow(task, "[]", "{}", NOW, true, null)));
          assertThat(store(started).find(task.id())).contains(task);
          assertThat(started.getBean(HikariDataSource.class).getJdbcUrl())
              .contains(";WRITE_DELAY=0");
        });
  }

  @Test
  void aFileThatCannotBeWrittenStopsTheStartAndNamesTheSetting() throws IOException {
    Files.writeString(folder.resolve("file"), "");

    inFolder("file/below").run(failed -> assertStopped(failed, "warren.producer.data"));
  }

  @Test
  void aFileThatIsInUseStopsTheStartAndTellsWhatToDo() throws Exception {
    Path data = Files.createDirectory(folder.resolve("data"));
    Process holder = H2Holder.start(data.resolve("producer"));
    try {
      inFolder("data").run(failed -> assertStopped(failed, "Only one producer at a time"));
    } finally {
      holder.destroyForcibly();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:derby:memory:x",
        "jdbc:db2://127.0.0.1/x?password=secret",
        "jdbc:sqlserver://127.0.0.1;password=secret",
        "postgres://warren:secret@127.0.0.1/x"
      })
  void anotherDatabaseStopsTheStart(String url) {
    context
        .withPropertyValues("spring.datasource.url=" + url)
        .run(failed -> {
          assertStopped(failed, "in PostgreSQL, MySQL, MariaDB or H2");
          assertThat(failed.getStartupFailure()).message().doesNotContain("secret");
        });
  }

  @Test
  void theFileStaysSmallWhileTheProducerRuns() {
    inFolder("data")
        .run(started -> {
          for (int i = 0; i < 1500; i++) {
            StoredTask task = task();
            store(started).add(List.of(new NewRow(task, "[]", "{}", NOW, true, null)));
            store(started).apply(List.of(Updates.success(task.id(), "1")), NOW);
          }
          File file = folder.resolve("data/producer.mv.db").toFile();
          Awaitility.await()
              .atMost(Duration.ofSeconds(30))
              .untilAsserted(() -> assertThat(file.length()).isLessThan(3_000_000));
        });
  }

  @Test
  void theStoreIsHealthyWhileTheDatabaseAnswers() {
    inFolder("data").run(started -> assertThat(health(started)).isEqualTo(Status.UP));
  }

  @Test
  void withoutItsDatabaseTheProducerStartsAndIsNotReady() {
    context
        .withPropertyValues(
            "spring.datasource.url=jdbc:postgresql://127.0.0.1:" + closedPort() + "/x")
        .run(started -> {
          assertThat(started).hasNotFailed();
          assertThat(health(started)).isEqualTo(Status.DOWN);
          assertThatThrownBy(() -> store(started).find(task().id()))
              .isInstanceOfSatisfying(
                  StoreUnavailableException.class, e -> assertThat(e.isCertain()).isTrue());
          assertThatThrownBy(() -> store(started).accept(List.of(task().id())))
              .isInstanceOfSatisfying(
                  StoreUnavailableException.class, e -> assertThat(e.isCertain()).isTrue());
        });
  }

  @Test
  void aWrongSettingThatShowsWhenTheDatabaseComesUpBreaksTheProducer() {
    int port = closedPort();
    context
        .withPropertyValues(
            "spring.datasource.url=jdbc:postgresql://127.0.0.1:" + port + "/x?sslmode=require")
        .run(started -> {
          CompletableFuture<AvailabilityState> state = new CompletableFuture<>();
          started.addApplicationListener(event -> {
            if (event instanceof AvailabilityChangeEvent<?> change) {
              state.complete(change.getState());
            }
          });
          try (ServerSocket server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> refuseTls(server));

            assertThat(state)
                .succeedsWithin(Duration.ofSeconds(60))
                .isEqualTo(LivenessState.BROKEN);
          }
        });
  }

  /** Answers as a PostgreSQL without TLS does. */
  private static void refuseTls(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client.getInputStream().readNBytes(8);
        client.getOutputStream().write('N');
      } catch (IOException e) {
        // The client has given up, or the test has ended.
      }
    }
  }

  private ApplicationContextRunner inFolder(String name) {
    return context.withPropertyValues("warren.producer.data=" + folder.resolve(name));
  }

  private String permissions(String name) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name)));
  }

  private static void assertStopped(AssertableApplicationContext failed, String why) {
    assertThat(failed).hasFailed();
    Throwable cause = failed.getStartupFailure();
    while (!(cause instanceof ConfigurationException) && cause.getCause() != null) {
      cause = cause.getCause();
    }
    assertThat(cause)
        .isInstanceOfSatisfying(
            ConfigurationException.class, e -> assertThat(e.getMessage()).contains(why));
  }

  private static TaskStore store(AssertableApplicationContext context) {
    return new TaskStore(context.getBean(DataSource.class));
  }

  private static Status health(AssertableApplicationContext context) {
    return context.getBean("storeHealthIndicator", HealthIndicator.class).health().getStatus();
  }

  private static StoredTask task() {
    return StoredTask.submitted(StoreIds.next(0), "t", "q", TaskOptions.NONE, NOW, null);
  }

  private static int closedPort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
