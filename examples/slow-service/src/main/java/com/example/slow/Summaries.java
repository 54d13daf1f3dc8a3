package com.example.slow;

import dev.warren.ProgressBar;
import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.worker.Snooze;
import dev.warren.worker.Task;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Summarizes 300 documents with a provider that takes fewer calls than the limit allows. */
@NullMarked
@SpringBootApplication
public class Summaries {
  private static final TaskRef<String> SUMMARIZE = TaskRef.of("summarize", String.class);

  private final Provider provider;

  Summaries(Provider provider) {
    this.provider = provider;
  }

  @Task(value = "summarize", key = "tenant", cost = "tokens", limits = "llm")
  public String summarize(String tenant, int tokens) throws InterruptedException {
    return provider
        .summarize(tokens)
        .orElseThrow(() -> Snooze.of(Provider.RETRY_AFTER).closing("llm"));
  }

  public static void main(String[] args) throws InterruptedException {
    try (ConfigurableApplicationContext app = SpringApplication.run(Summaries.class, args)) {
      List<Integer> documents = IntStream.range(200, 500).boxed().toList();
      ProgressBar.await(app.getBean(StoredTasks.class).map(SUMMARIZE.with("acme"), documents));
      System.out.printf("The provider refused %d calls.%n", app.getBean(Provider.class).refusals());
    }
  }
}
