package dev.warren.benchmark;

import com.zaxxer.hikari.HikariDataSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** db-scheduler behind a controller of Spring MVC, which takes the requests of {@link RestJobs}. */
@NullMarked
@RestController
@EnableAutoConfiguration
public class DbSchedulerServer {

  /** The argument with which this program is this server. */
  static final String ROLE = "db-scheduler-server";

  private final DbSchedulerOneJvm jobs;

  record Request(String task, List<String> args) {}

  DbSchedulerServer(ApplicationArguments given) {
    Arguments arguments = Arguments.of(List.of(given.getSourceArgs()));
    String schema = StoredLoad.schema(arguments);
    HikariDataSource database = arguments.database(StoredLoad.CONNECTIONS);
    database.addDataSourceProperty("currentSchema", schema);
    new JdbcTemplate(database).execute("create schema " + schema);
    jobs = new DbSchedulerOneJvm(arguments, database);
  }

  @PostMapping(RestJobs.PATH)
  Map<String, Object> submit(
      @RequestBody Request request, @RequestParam(name = "wait") @Nullable String wait)
      throws Exception {
    Callable<long[]> result = jobs.submit(Set.of(wait == null ? Way.CALLS : Way.WAITING));
    return wait == null ? Map.of("task", request.task) : Map.of("result", result.call());
  }

  /** The jobs of the client process. */
  static StoredLoad.Jobs client(Arguments arguments, DataSource database) {
    RestJobs rest = new RestJobs(arguments);
    return new StoredLoad.Jobs() {
      @Override
      public void beginRound(Set<Way> way) {
        DbSchedulerOneJvm.vacuumAndAnalyse(new JdbcTemplate(database));
      }

      @Override
      public Callable<long[]> submit(Set<Way> way) {
        return rest.submit(way);
      }

      @Override
      public String unfinished() {
        return DbSchedulerOneJvm.UNFINISHED;
      }

      @Override
      public void close() {}
    };
  }
}
