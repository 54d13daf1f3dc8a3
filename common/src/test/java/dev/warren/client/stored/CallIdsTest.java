package dev.warren.client.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.wire.TaskIds;
import dev.warren.wire.codec.Secrets;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class CallIdsTest {
  private static final UUID KEY = CallIds.ofKey("t", "k");

  @Test
  void equalCallsHaveOneIdWhateverTheirTimesAndTheOrderOfTheirMembers() {
    UUID id = id("[{'a':1,'b':2}]", "'eta':'1'");

    assertThat(id("[{'b':2,'a':1}]", "'eta':'2','headers':{'b3':'x'}")).isEqualTo(id);
    assertThat(id).isNotIn(id("[{'a':2,'b':1}]", ""), id("[{'a':1,'b':2}]", "'key':'acme'"));
    assertThat(TaskIds.stem(id)).isEqualTo(TaskIds.stem(KEY));
  }

  @Test
  void anIdTellsNothingOfASecret() {
    String args = "[" + Secrets.mark("1234".getBytes(UTF_8)) + "]";

    assertThat(id(args, "")).isNotEqualTo(id(args, ""));
  }

  private static UUID id(String args, String options) {
    String entry = "{'task':'t','args':%s,'kwargs':{},'options':{%s}}".formatted(args, options);
    return CallIds.ofCall(KEY, JsonMapper.shared().readTree(entry.replace('\'', '"')));
  }
}
