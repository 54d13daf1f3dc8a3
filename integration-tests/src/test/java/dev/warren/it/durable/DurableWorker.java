package dev.warren.it.durable;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A worker with {@link DurableWork} and {@link Saga}. */
@SpringBootApplication
public class DurableWorker {
  public static void main(String[] args) {
    SpringApplication.run(DurableWorker.class, args);
  }
}
