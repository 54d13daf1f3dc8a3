package com.example;

import dev.warren.ProcessPoolSettings;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.worker.Task;
import dev.warren.worker.WorkerProperties;
import java.util.List;

/** A program with warren-worker and nothing else. It has a pool in memory, and one on RabbitMQ. */
public class Plain {

  /** The tasks of the pools' processes. */
  public static class Squares {
    private int offset;

    @Task("outside.offset")
    public void offset(int value) {
      offset = value;
    }

    @Task("outside.square")
    public int square(int n) {
      System.out.println("a child squares " + n);
      return n * n + offset;
    }
  }

  public static void main(String[] args) throws Exception {
    System.out.println("settings: " + WorkerProperties.defaults());
    try (Warren local = Warren.local()) {
      System.out.println("in memory: " + squares(local, 2, 3));
    }
    try (Warren remote = Warren.connect(System.getenv("SPRING_RABBITMQ_ADDRESSES"))) {
      System.out.println("on RabbitMQ: " + squares(remote, 4, 5));
    }
  }

  private static List<Integer> squares(Warren warren, int first, int second) throws Exception {
    WorkerPool pool =
        warren.pool(
            ProcessPoolSettings.of(1)
                .running(Squares.class)
                .initializedBy(TaskRef.of("outside.offset", Void.class), 100)
                .withMaxTasksPerChild(1));
    TaskRef<Integer> square = TaskRef.of("outside.square", Integer.class);
    return List.of(pool.apply(square, first), pool.apply(square, second));
  }
}
