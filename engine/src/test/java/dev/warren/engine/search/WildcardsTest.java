package dev.warren.engine.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.util.PatternMatchUtils;

class WildcardsTest {
  private final Random random = new Random(1);

  private String text() {
    return random
        .ints(random.nextInt(7), 0, 6)
        .mapToObj(i -> List.of("a", "b", "*", "*", "\n", "\\E").get(i))
        .collect(Collectors.joining());
  }

  @Test
  void aPatternMatchesWhatSpringsMatcherDoes() {
    for (int i = 0; i < 20_000; i++) {
      String pattern = text();
      String text = text();
      assertThat(Pattern.compile(Wildcards.regex(pattern)).matcher(text).find())
          .as("%s on %s", pattern, text)
          .isEqualTo(PatternMatchUtils.simpleMatch(pattern, text));
    }
  }
}
