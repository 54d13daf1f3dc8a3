package dev.warren.worker.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.concurrent.Threads;
import dev.warren.wire.LogLine;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.worker.CaptureLogs;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.outcome.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import tools.jackson.databind.json.JsonMapper;

class TaskLogsTest {

  private static final Logger log = LoggerFactory.getLogger("shop.orders");

  /** What a test's tasks do. */
  public static final class Tasks {

    public void fail(String text) throws InterruptedException {
      log.debug("nobody reads this");
      log.info("{} begins", text);
      Map<String, String> mdc = MDC.getCopyOfContextMap();
      Thread helper =
          new Thread(() -> {
            log.info("of another task, or of none");
            MDC.setContextMap(mdc);
            log.warn("of a helper", new IllegalStateException("disk"));
          });
      helper.start();
      helper.join();
      throw new IllegalStateException("planned");
    }

    public String succeed(String text) {
      log.info(text);
      return text;
    }
  }

  private final JsonMapper mapper = new WireFormat(100_000).mapper();
  private final TaskRegistry registry = new TaskRegistry(new WireFormat(1 << 20));

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService timer = Threads.scheduler("test-limits");

  @BeforeEach
  void register() throws NoSuchMethodException {
    for (String name : List.of("fail", "succeed")) {
      registry.register(name, new Tasks(), Tasks.class.getMethod(name, String.class));
    }
  }

  private Outcome run(CaptureLogs capture, String name, boolean wantsLog) {
    TaskMessage task =
        TaskMessage.of("id", name, List.of(mapper.valueToTree("it")), Map.of())
            .withHeaders(wantsLog ? Map.of(WireFormat.WANTS_LOG, true) : Map.of());
    TaskLogContext.put(task, "tasks");
    try (ThreadExecutor executor = new ThreadExecutor(registry, timer, TaskLogs.of(capture), 0)) {
      Outcome outcome = executor.run(task, () -> false, progress -> {});
      log.info("after its end");
      assertThat(executor.lines("id")).isEmpty();
      return outcome;
    } finally {
      TaskLogContext.clear();
    }
  }

  @Test
  void aFailedAttemptReturnsWhatItsThreadsHaveLogged() {
    List<LogLine> lines = run(CaptureLogs.FAILED, "fail", true).log();

    assertThat(lines).hasSize(2).extracting(LogLine::logger).containsOnly("shop.orders");
    assertThat(lines).extracting(LogLine::seq).containsExactly(1L, 2L);
    assertThat(lines.get(0)).returns("INFO", LogLine::level).returns("it begins", LogLine::text);
    assertThat(lines.get(1).text())
        .startsWith("of a helper\njava.lang.IllegalStateException: disk")
        .contains("at dev.warren");
  }

  @Test
  void theSettingDecidesWhoseLogsAreReturned() {
    assertThat(run(CaptureLogs.FAILED, "succeed", true).log()).isEmpty();
    assertThat(run(CaptureLogs.ALL, "succeed", true).log()).hasSize(1);
    assertThat(run(CaptureLogs.OFF, "fail", true).log()).isEmpty();
  }

  @Test
  void aCallerThatDoesNotWantTheLogDoesNotGetIt() {
    assertThat(run(CaptureLogs.ALL, "fail", false).log()).isEmpty();
  }

  @Test
  void aGigabyteOfLinesLeavesThirtyTwoKilobytes() {
    TaskLog attempt = new TaskLog();
    String text = "x".repeat(1_000_000);
    for (int i = 0; i < 1_000; i++) {
      attempt.add(i, "INFO", "logger", text);
    }

    List<LogLine> lines = attempt.lines();

    assertThat(lines.stream().mapToInt(line -> line.text().length()).sum())
        .isBetween(20_000, TaskLog.MOST_BYTES);
    assertThat(lines.get(lines.size() - 1).seq()).isEqualTo(1_000);
  }

  @Test
  void theLatestTwoHundredLinesStay() {
    TaskLog attempt = new TaskLog();
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      attempt.add(i, "INFO", "logger", "line " + i);
      texts.add("line " + i);
    }

    assertThat(attempt.lines())
        .extracting(LogLine::text)
        .isEqualTo(texts.subList(1_000 - TaskLog.MOST_LINES, 1_000));
  }
}
