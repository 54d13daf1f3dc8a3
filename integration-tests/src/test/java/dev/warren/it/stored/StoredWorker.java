package dev.warren.it.stored;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A worker with {@link StoredWork}. */
@SpringBootApplication
public class StoredWorker {

  public static void main(String[] args) {
    SpringApplication.run(StoredWorker.class, args);
  }
}
