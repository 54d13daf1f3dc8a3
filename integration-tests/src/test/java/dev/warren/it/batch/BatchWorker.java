package dev.warren.it.batch;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Runs {@link BatchWork}, whose children are made of this class. */
@SpringBootApplication
public class BatchWorker {
  public static void main(String[] args) {
    SpringApplication.run(BatchWorker.class, args);
  }
}
