package dev.warren.worker.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.wire.codec.Json;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.StringNode;

@NullMarked
class SecretTextsTest {

  @AfterEach
  void endRun() {
    SecretTexts.endRun();
  }

  @Test
  void aSecretIsHiddenUnlessItIsOneOrTwoCharactersWithinAWordOrANumber() {
    SecretTexts secrets = SecretTexts.ofThisThread();
    secrets.set(List.of(Json.forTrees().readTree("[\"51001234\", \"826\", 12, \"e\", \"\"]")));

    assertThat(secrets.hideIn("code=826, cvv826, 51001234826, 12826, e; declined 18265 3124"))
        .isEqualTo("code=#, cvv#, ##, ##, #; declined 1#5 3124".replace("#", "[secret]"));
    assertThat(secrets.areQuotedIn(StringNode.valueOf("it was 826"))).isTrue();
  }
}
