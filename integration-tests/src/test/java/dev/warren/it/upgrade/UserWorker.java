package dev.warren.it.upgrade;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A user's worker with {@link UserTasks}. */
@SpringBootApplication
public class UserWorker {

  /** Runs the worker. */
  public static void main(String[] args) {
    SpringApplication.run(UserWorker.class, args);
  }
}
