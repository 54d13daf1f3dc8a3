package dev.warren.it.context;

import dev.warren.TaskApi;
import dev.warren.worker.Isolation;
import dev.warren.worker.Schedule;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.TaskInterceptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.MDC;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** A worker whose tasks tell the context that they run in. */
@SpringBootApplication
public class ContextWorker {

  /**
   * What a task has found on its thread.
   *
   * @param intercepted the attempt that the interceptor has seen on the task's thread
   */
  public record Seen(String tenant, String locale, int intercepted, long pid) {}

  @TaskApi
  public interface Witness {
    Seen inChild(int failures);

    void haltChild();

    void failWhenTold(String folder) throws IOException, InterruptedException;

    void follow(String folder) throws IOException;
  }

  private static final ThreadLocal<Integer> INTERCEPTED = ThreadLocal.withInitial(() -> 0);

  public static void main(String[] args) {
    SpringApplication.run(ContextWorker.class, args);
  }

  @Bean
  TaskInterceptor attempts() {
    return (context, next) -> {
      INTERCEPTED.set(context.attempt());
      try {
        return next.call();
      } finally {
        INTERCEPTED.remove();
      }
    };
  }

  @Component
  static class WitnessTasks implements Witness {

    @Override
    @Task(isolation = Isolation.PROCESS, maxRetries = 1, backoff = "50ms")
    @Schedule(
        id = "nightly",
        cron = "0 2 29 2 *",
        args = "[0]",
        options = "{\"headers\": {\"context-mdc-tenant\": \"night\"}}")
    public Seen inChild(int failures) {
      if (TaskContext.current().attempt() <= failures) {
        throw new IllegalStateException("not yet");
      }
      return new Seen(
          String.valueOf(MDC.get("tenant")),
          LocaleContextHolder.getLocaleContext() == null
              ? "none"
              : LocaleContextHolder.getLocale().toLanguageTag(),
          INTERCEPTED.get(),
          ProcessHandle.current().pid());
    }

    @Override
    @Task(isolation = Isolation.PROCESS)
    public void haltChild() {
      Runtime.getRuntime().halt(1);
    }

    @Override
    public void failWhenTold(String folder) throws IOException, InterruptedException {
      Files.write(Path.of(folder, "begun"), new byte[0]);
      while (!Files.exists(Path.of(folder, "fail"))) {
        Thread.sleep(10);
      }
      throw new IllegalStateException("as told");
    }

    @Override
    public void follow(String folder) throws IOException {
      Files.writeString(
          Path.of(folder, "followed"),
          TaskContext.current().parentId() + " " + MDC.get("tenant") + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }
}
