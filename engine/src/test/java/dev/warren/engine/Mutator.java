package dev.warren.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Feeds a parser with valid texts that are changed at random. {@code -Dwarren.fuzz.times=100} makes
 * a hundred times as many, and {@code -Dwarren.fuzz.seed} others.
 */
public final class Mutator {

  private static final long SEED = Long.getLong("warren.fuzz.seed", 1);
  public static final int TIMES = Integer.getInteger("warren.fuzz.times", 1);
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  // Far above what an input needs. They count this thread's own work, so load cannot exceed them.
  private static final long MOST_BYTES = 256L << 20;
  private static final Duration MOST_PROCESSOR_TIME = Duration.ofSeconds(5);

  private static final Pattern TOKEN = Pattern.compile("\"[^\"]*+\"|[0-9]++|[A-Za-z]++");
  private static final List<String> ODD =
      List.of(
          "",
          " ",
          "null",
          "true",
          "0",
          "-1",
          "1.5",
          "2147483647",
          "9223372036854775807",
          "9".repeat(30),
          "1e999999999",
          "1e-999999999",
          "[]",
          "{}",
          "[null]",
          "\"\"",
          "\"x\"",
          "\"\\u0000\"",
          "\"\\ud800\"",
          "\"" + "é".repeat(700) + "\"",
          "\"+999999999-12-31T23:59:59Z\"",
          "\"-999999999-01-01T00:00:00Z\"",
          "\"999999999999999999s\"",
          "\"PT-1S\"",
          "[".repeat(600) + "]".repeat(600),
          "\0",
          "\n",
          "\u0085",
          "\u0661",
          "😀",
          "\"",
          "\\",
          ",",
          ":",
          "/",
          "-",
          "*",
          "..");

  private final Random random = new Random(SEED);
  private final List<String> valid;

  private Mutator(List<String> valid) {
    this.valid = valid;
  }

  /**
   * Fails if an input makes the parser throw, or needs too much time or memory.
   *
   * @param accepts whether the parser gives a value; false for a clear refusal
   */
  public static void fuzz(int inputs, List<String> valid, Predicate<String> accepts) {
    assertThat(valid).allMatch(accepts);
    Mutator mutator = new Mutator(valid);
    int accepted = 0;
    for (int i = 0; i < inputs * TIMES; i++) {
      String input = mutator.next();
      long bytes = THREADS.getCurrentThreadAllocatedBytes();
      long nanos = THREADS.getCurrentThreadCpuTime();
      try {
        accepted += accepts.test(input) ? 1 : 0;
        assertThat(THREADS.getCurrentThreadAllocatedBytes() - bytes)
            .as("bytes")
            .isLessThan(MOST_BYTES);
        assertThat(Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - nanos))
            .isLessThan(MOST_PROCESSOR_TIME);
      } catch (RuntimeException | AssertionError | StackOverflowError e) {
        throw new AssertionError(
            "seed %d, input %d: %s"
                .formatted(SEED, i, input.substring(0, Math.min(input.length(), 2000))),
            e);
      }
    }
    assertThat(accepted).as("both values and refusals occur").isStrictlyBetween(0, inputs * TIMES);
  }

  private String next() {
    String text = pick(valid);
    for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
      text = changed(text);
    }
    return text;
  }

  /** Most changes replace a whole token, so that the text gets past the syntax. */
  private String changed(String text) {
    int from = random.nextInt(text.length() + 1);
    int to = Math.min(text.length(), from + random.nextInt(8));
    List<MatchResult> tokens = TOKEN.matcher(text).results().toList();
    if (!tokens.isEmpty() && random.nextInt(4) > 0) {
      MatchResult token = pick(tokens);
      from = token.start();
      to = token.end();
    }
    String part = text.substring(from, to);
    String other =
        switch (random.nextInt(10)) {
          case 0 -> part.repeat(part.length() < 50 && random.nextInt(10) == 0 ? 2000 : 2);
          case 1 -> String.valueOf((char) random.nextInt(256));
          case 2, 3 -> pick(TOKEN.matcher(pick(valid) + " 1").results().toList()).group();
          default -> pick(ODD);
        };
    return text.substring(0, from) + other + text.substring(to);
  }

  private <T> T pick(List<T> from) {
    return from.get(random.nextInt(from.size()));
  }
}
