package com.example;

import dev.warren.worker.Isolation;
import dev.warren.worker.Task;
import java.time.LocalDate;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A worker with the starter and nothing else. */
@SpringBootApplication
public class Worker {

  /** A value that needs Jackson. */
  public record Loan(String title, LocalDate due) {}

  public static void main(String[] args) {
    SpringApplication.run(Worker.class, args);
  }

  @Task("outside.renew")
  public Loan renew(Loan loan) {
    return new Loan(loan.title(), loan.due().plusDays(14));
  }

  @Task("outside.version")
  public String version() {
    return SpringBootVersion.getVersion();
  }

  @Task("outside.pid")
  public long pid() {
    return ProcessHandle.current().pid();
  }

  @Task(value = "outside.parent", isolation = Isolation.PROCESS)
  public long parent() {
    return ProcessHandle.current().parent().orElseThrow().pid();
  }
}
