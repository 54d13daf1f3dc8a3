package dev.warren.it.probe.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Ci;
import dev.warren.test.WarrenProbe;
import dev.warren.test.WarrenTest;
import dev.warren.worker.Stored;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionTemplate;

@NullMarked
@Tag(Ci.IN_PROCESS)
@Timeout(60)
@WarrenTest(mode = WarrenProbe.Mode.INLINE)
@SpringBootTest(
    classes = InlineModeTest.Application.class,
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = {
      "spring.config.name=none",
      "spring.flyway.enabled=false",
      "spring.datasource.url=jdbc:h2:mem:inline-mode"
    })
class InlineModeTest {

  static class Cleaner {
    private final AtomicInteger runs = new AtomicInteger();

    @Stored
    @Scheduled(cron = "0 0 1 * * ?")
    public void clean() {
      runs.incrementAndGet();
    }

    public int takeRuns() {
      return runs.getAndSet(0);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import(Cleaner.class)
  static class Application {}

  @Test
  void aScheduledMethodRunsWhenATestCallsIt(@Autowired Cleaner cleaner) {
    cleaner.clean();

    assertThat(cleaner.takeRuns()).isOne();
  }

  @Test
  void inATransactionItRunsAtTheCommit(
      @Autowired Cleaner cleaner, @Autowired TransactionTemplate transaction) {
    transaction.executeWithoutResult(open -> cleaner.clean());

    assertThat(cleaner.takeRuns()).isOne();
  }
}
