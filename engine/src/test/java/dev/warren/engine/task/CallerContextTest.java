package dev.warren.engine.task;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CallerContextTest {

  @Test
  void theBaggageOfATraceTellsCallersApartButItsIdsDoNot() {
    assertThat(context("00-1", "tenant=a"))
        .isEqualTo(context("00-2", "tenant=a"))
        .isNotEqualTo(context("00-1", "tenant=b"));
  }

  private static String context(String trace, String baggage) {
    return CallerContext.of(
            ExactJson.read(
                "{\"headers\":{\"traceparent\":\"%s\",\"baggage\":\"%s\"}}"
                    .formatted(trace, baggage)))
        .text();
  }
}
