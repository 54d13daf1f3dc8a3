package dev.warren.it.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.schema.StoreFixture;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.TestMysql;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.oneprocess.PeriodicJobs;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * No statement's cost grows with the size of the store. Each test records all that the store's
 * contracts and the periodic jobs send to one database, and runs it again on a {@link LargeStore}.
 */
@Tag(Ci.SLOW)
@Tag(Ci.IN_PROCESS)
@Timeout(value = 20, unit = TimeUnit.MINUTES) // each test runs ten suites
class StatementCostTest {
  private static final String CONTRACTS =
      "(Admission|AuditTrail|Bulk|ConsoleSessions|Observer|Schedules|Series|StepStore|TaskStore|Uniqueness)Test";

  /** The classes and methods whose statements may read much, and why that does no harm. */
  private static final Map<String, String> MAY_READ_MUCH =
      Map.of(
          "TaskWalk\\..*", "a search, which reads in steps and ends after two seconds",
          "TextScan\\..*", "an erasure, which reads all texts in pages");

  private static final Pattern ASSIGNMENTS = Pattern.compile("(?s)update .*? set\\s(.*)");

  @Test
  void onH2() throws Exception {
    Collection<RecordedStatement> statements =
        record(
            "engine",
            ".*\\.H2" + CONTRACTS,
            "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    DataSource source = StoreFixture.memorySource();
    StoreFixture.upgrade(source);

    assertThat(costly(statements, source)).isEmpty();
  }

  @Test
  void onPostgres() throws Exception {
    Collection<RecordedStatement> statements =
        record("it.store", ".*\\.Postgres" + CONTRACTS, TestPostgres.shared().newDatabase());

    try (var pool =
        StoreFixture.pool(
            TestPostgres.shared().newDatabase(), TestPostgres.USER, TestPostgres.PASSWORD)) {
      StoreFixture.upgrade(pool);
      assertThat(costly(statements, pool)).isEmpty();
    }
  }

  @Test
  void onMysql() throws Exception {
    TestMysql server = TestMysql.shared(TestMysql.Kind.ofThisTurn().getFirst());
    MysqlDatabase.closeShared(); // its connections would not be recorded
    Collection<RecordedStatement> statements =
        record("it.store", ".*\\.MysqlContractsTest.*", server.newDatabase());

    try (var store = MysqlDatabase.open(server.newDatabase(), 0)) {
      assertThat(costly(statements, store.pool())).isEmpty();
    }
    assertThat(statements)
        .as("statements that lock, and name no index")
        .filteredOn(one -> one.sql().matches("(?s)(update|delete) .*|.* for update.*"))
        .filteredOn(one -> !one.sql().matches("(?s).* force index .*|delete .* limit [?\\d]+"))
        .extracting(RecordedStatement::shape)
        .isEmpty();
    assertThat(statements)
        .as("updates that read a column after they have assigned it, and so get its new value")
        .filteredOn(one -> readsAssignedColumn(one.sql()))
        .extracting(RecordedStatement::shape)
        .isEmpty();
  }

  private static Collection<RecordedStatement> record(String folder, String classes, String url)
      throws Exception {
    try (RecordingDrivers drivers = new RecordingDrivers()) {
      SummaryGeneratingListener results = new SummaryGeneratingListener();
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(DiscoverySelectors.selectPackage("dev.warren." + folder))
                  .filters(ClassNameFilter.includeClassNamePatterns(classes))
                  .build(),
              results);
      assertThat(results.getSummary().getFailures())
          .extracting(one -> one.getTestIdentifier().getDisplayName() + ": " + one.getException())
          .isEmpty();
      assertThat(results.getSummary().getTestsSucceededCount()).isGreaterThan(200);
      PeriodicJobs.runOn(url);
      return drivers.statements();
    }
  }

  /** Returns the statements that read half as many rows as there are of one kind. */
  private static Collection<String> costly(Collection<RecordedStatement> all, DataSource source) {
    LargeStore store = new LargeStore(source);
    Map<String, String> costly = new TreeMap<>();
    for (RecordedStatement statement : all) {
      if (!statement
              .sql()
              .matches("(?s)(explain |set |insert (?!.*\\bfrom (?!unnest|\\(select \\?))).*")
          && MAY_READ_MUCH.keySet().stream().noneMatch(statement.origin()::matches)) {
        try {
          long rows = store.rowsReadBy(statement);
          if (rows >= LargeStore.ROWS / 2) {
            costly.put(statement.shape(), "\n" + rows + " rows, " + statement.shape());
          }
        } catch (SQLException e) {
          costly.put(statement.shape(), "\n" + statement.shape() + " has failed: " + e);
        }
      }
    }
    return costly.values();
  }

  private static boolean readsAssignedColumn(String sql) {
    Matcher update = ASSIGNMENTS.matcher(sql.replaceAll("'[^']*'", "''"));
    if (!update.matches()) {
      return false;
    }
    Set<String> assigned = new TreeSet<>();
    for (String assignment : assignments(update.group(1))) {
      String[] sides = assignment.split("=", 2);
      if (Pattern.compile("\\W+").splitAsStream(sides[1]).anyMatch(assigned::contains)) {
        return true;
      }
      assigned.add(sides[0].strip());
    }
    return false;
  }

  /** Splits at the commas outside parentheses, up to the conditions. */
  private static List<String> assignments(String rest) {
    List<String> all = new ArrayList<>();
    int start = 0;
    int end = 0;
    for (int depth = 0; end < rest.length(); end++) {
      char letter = rest.charAt(end);
      depth += letter == '(' ? 1 : letter == ')' ? -1 : 0;
      if (depth == 0 && rest.startsWith("where ", end)) {
        break;
      }
      if (depth == 0 && letter == ',') {
        all.add(rest.substring(start, end));
        start = end + 1;
      }
    }
    all.add(rest.substring(start, end));
    return all;
  }
}
