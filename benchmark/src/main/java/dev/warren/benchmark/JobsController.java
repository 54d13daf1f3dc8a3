package dev.warren.benchmark;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Puts db-scheduler or the {@link Floor} behind a controller of Spring MVC, which takes the
 * requests of {@link RestJobs}. The argument {@code side} chooses between them.
 */
@NullMarked
@RestController
@EnableAutoConfiguration
public class JobsController {

  /** The argument with which this program is this server. */
  static final String ROLE = "jobs-controller";

  private static final String ROUNDS = "/rounds";

  private final StoredLoad.Jobs jobs;

  record Request(String task, List<String> args) {}

  JobsController(ApplicationArguments given) throws Exception {
    Arguments arguments = Arguments.of(List.of(given.getSourceArgs()));
    String schema = StoredLoad.schema(arguments);
    HikariDataSource database = arguments.database(StoredLoad.CONNECTIONS);
    database.addDataSourceProperty("currentSchema", schema);
    new JdbcTemplate(database).execute("create schema " + schema);
    jobs =
        Side.FLOOR_REST.option().equals(arguments.text("side"))
            ? new Floor(arguments, database, Floor.Mode.SEPARATE_WORKER)
            : new DbSchedulerOneJvm(arguments, database);
  }

  @PostMapping(ROUNDS)
  void beginRound(@RequestBody boolean isDelayed) {
    jobs.beginRound(isDelayed ? Set.of(Way.CALLS, Way.DELAY) : Set.of(Way.CALLS));
  }

  @PostMapping(RestJobs.PATH)
  Map<String, Object> submit(
      @RequestBody Request request, @RequestParam(name = "wait") @Nullable String wait)
      throws Exception {
    Callable<long[]> result =
        jobs.submit(Set.of(wait == null ? Way.CALLS : Way.WAITING), request.args.getFirst());
    return wait == null ? Map.of("task", request.task) : Map.of("result", result.call());
  }

  /**
   * Returns the jobs of the client process.
   *
   * @param unfinished see {@link StoredLoad.Jobs#unfinished}
   */
  static StoredLoad.Jobs client(Arguments arguments, String unfinished) {
    RestJobs tasks = new RestJobs(arguments);
    Rest server = new Rest(arguments.text("address", ""));
    return new StoredLoad.Jobs() {
      @Override
      public void beginRound(Set<Way> way) {
        try {
          var answer = server.send("POST", ROUNDS, String.valueOf(way.contains(Way.DELAY)));
          if (answer.statusCode() != 200) {
            throw new IOException("the round has not begun: " + answer.body());
          }
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new IllegalStateException(e);
        }
      }

      @Override
      public Callable<long[]> submit(Set<Way> way) {
        return tasks.submit(way);
      }

      @Override
      public String unfinished() {
        return unfinished;
      }

      @Override
      public void close() {}
    };
  }
}
