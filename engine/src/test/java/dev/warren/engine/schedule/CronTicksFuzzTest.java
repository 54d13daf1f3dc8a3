package dev.warren.engine.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.Mutator;
import dev.warren.schedule.CronFields;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CronTicksFuzzTest {

  private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");

  /** {@code -Dwarren.fuzz.cron=10000000} takes about ten minutes. */
  @Test
  void noTextCausesAnotherException() {
    Random random = new Random(Long.getLong("warren.fuzz.seed", 4711));
    int texts = Integer.getInteger("warren.fuzz.cron", 50_000 * Mutator.TIMES);
    int valid = 0;
    for (int i = 0; i < texts; i++) {
      String text = text(random);
      try {
        CronTicks ticks = new CronTicks(CronFields.read(text, "any", null), ZoneOffset.UTC);
        ticks.next(NOW);
        valid++;
      } catch (IllegalArgumentException e) {
        assertThat(e.getMessage()).as(text).matches("(?s)(must|is|has) .+");
      } catch (RuntimeException | StackOverflowError e) {
        throw new AssertionError("<" + text + "> throws", e);
      }
    }
    assertThat(valid).isGreaterThan(texts / 100);
  }

  private static String text(Random random) {
    String[] parts = {
      "*",
      "*",
      "*",
      "?",
      "0",
      "1",
      "5",
      "28",
      "31",
      "59",
      "60",
      "-",
      "/",
      ",",
      "L",
      "W",
      "#",
      "H",
      "MON",
      "FRI",
      "JAN",
      "H(1-5)",
      "L-3",
      "L-30",
      "15W",
      "MON#1",
      "FRIL",
      "99999999999",
      "\u0661",
      "é",
      "(",
      "TZ=UTC ",
      "@daily",
      "\t"
    };
    StringBuilder text = new StringBuilder();
    int fields = random.nextInt(20) == 0 ? random.nextInt(9) : 5 + random.nextInt(2);
    String[] valid = {"*", "*", "1", "5", "H", "1-5", "*/5", "2,3"};
    for (int i = 0; i < fields; i++) {
      if (random.nextInt(5) > 0) {
        text.append(valid[random.nextInt(valid.length)]).append(' ');
        continue;
      }
      int length = 1 + random.nextInt(6);
      for (int j = 0; j < length; j++) {
        text.append(parts[random.nextInt(parts.length)]);
      }
      text.append(' ');
    }
    return text.toString();
  }
}
