package dev.warren.it.ledger;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A worker with {@link Ledger}. */
@SpringBootApplication
public class LedgerWorker {
  public static void main(String[] args) {
    SpringApplication.run(LedgerWorker.class, args);
  }
}
