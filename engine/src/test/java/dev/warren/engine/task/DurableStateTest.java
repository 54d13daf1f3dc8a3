package dev.warren.engine.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.wire.step.CodeVersion;
import org.junit.jupiter.api.Test;

class DurableStateTest {

  @Test
  void theStoredFormKeepsEachMemberThatItsFormatRequires() {
    DurableState state = DurableState.NONE.runBy(new CodeVersion("b1", "shop", "1", true), true);

    assertThat(state.text()).contains("\"isStrict\":true", "\"round\":0", "\"skipsUndo\":false");
    assertThat(DurableState.read(state.text())).isEqualTo(state);
  }
}
