package dev.warren.it.process;

import dev.warren.TaskRef;
import dev.warren.Warren;

/** A program that names no task class for its pool. Its argument is the broker's URI. */
public final class DemoPoolClient {

  private DemoPoolClient() {}

  public static void main(String[] args) throws InterruptedException {
    try (Warren warren = Warren.connect(args[0])) {
      TaskRef<Integer> wordCount = TaskRef.of("text.word_count", Integer.class);
      System.out.println("words " + warren.pool(1).apply(wordCount, "one two three"));
    }
  }
}
