package dev.warren.it.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.ProcessPoolSettings;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.FreePort;
import dev.warren.it.kit.ShortLivedJvm;
import dev.warren.it.kit.TestBroker;
import dev.warren.worker.Isolation;
import dev.warren.worker.Task;
import dev.warren.worker.pool.PoolWorker;
import jakarta.servlet.ServletContext;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The child processes of a web application on RabbitMQ. */
@Tag(Ci.SLOW)
class ChildApplicationTest {

  @Import({PoolWorker.class, Billing.class})
  @ImportAutoConfiguration(TomcatServletWebServerAutoConfiguration.class)
  static class Application {
    /** Nothing injects this bean, and only a web application can create it. */
    @Bean
    InitializingBean vat(Billing billing, ServletContext web) {
      return () -> billing.percent.set(19);
    }
  }

  public static class Billing {
    final AtomicInteger percent = new AtomicInteger();
    private final WorkerPool pool;

    Billing(WorkerPool pool) {
      this.pool = pool;
    }

    @Task("net")
    public int net() {
      return 100;
    }

    @Task(value = "gross", isolation = Isolation.PROCESS)
    public int gross() throws InterruptedException {
      return pool.apply(TaskRef.of("net", Integer.class)) + percent.get();
    }
  }

  public static class Rates {
    private final int percent;

    Rates(@Value("${vat:0}") int percent) {
      this.percent = percent;
    }

    @Task("percent")
    public int percent() {
      return percent;
    }
  }

  @Test
  void theyHaveItsBeansAndSettingsAndLeaveItsPortAlone() throws Exception {
    try (var application =
        SpringApplication.run(
            Application.class,
            "--vat=7",
            "--server.address=127.0.0.1",
            "--server.port=" + FreePort.next(),
            "--spring.rabbitmq.addresses=" + TestBroker.shared().newVirtualHost(),
            "--warren.worker.concurrency=2",
            "--warren.worker.child.jvm-args=" + String.join(",", ShortLivedJvm.options()))) {
      WorkerPool pool = application.getBean(WorkerPool.class);

      assertThat(pool.applyAsync(TaskRef.of("gross", Integer.class)).get(Deadline.APP_START))
          .isEqualTo(119);
      WorkerPool own =
          application
              .getBean(Warren.class)
              .pool(
                  ProcessPoolSettings.of(1)
                      .running(Rates.class)
                      .withJvmArgs(ShortLivedJvm.options()));
      assertThat(own.applyAsync(TaskRef.of("percent", Integer.class)).get(Deadline.APP_START))
          .isEqualTo(7);
    }
  }
}
