package dev.warren.worker.reflect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.warren.Secret;
import dev.warren.TaskApi;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Secrets;
import dev.warren.worker.Kwargs;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.declare.PlainTasks;
import dev.warren.worker.execute.TaskRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class SecretParametersTest {

  record Card(String holder, @Secret @JsonProperty("no") @JsonAlias("pan") String number) {}

  record Page<T>(int size, List<T> items) {}

  record Tree(@Secret String key, List<Tree> children) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
  sealed interface Payment {}

  record ByCard(Card card) implements Payment {}

  @TaskApi
  interface Api<T> {
    void typed(long order, @Secret T token);
  }

  static class Tasks implements Api<String> {
    @Override
    public void typed(long order, String token) {}

    @Task("context")
    public void context(TaskContext context, int open, @Secret String pin) {}

    @Task("rest")
    public void rest(int open, @Secret String... codes) {}

    @Task("keywords")
    public void keywords(int open, @Secret @Kwargs Map<String, String> more) {}

    @Task("nested")
    public void nested(Page<Card> page, Map<String, Optional<Card>> byName) {}

    @Task("unplaced")
    public void unplaced(Tree tree, Payment payment) {}

    @Task("open")
    public void open(Page<String> page, Thread.State state, StringBuilder text) {}
  }

  private static final SecretCalls SECRETS = secrets();

  private static SecretCalls secrets() {
    TaskRegistry registry = new TaskRegistry(new WireFormat(1024));
    PlainTasks.register(new Tasks(), registry);
    return registry.secrets();
  }

  /** Each 9 is a secret, and nothing else is. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Api.typed      | "args":[1,9]
          Api.typed      | "args":[9],"immutable":false
          context        | "args":[1,9]
          context        | "kwargs":{"open":1,"pin":9}
          rest           | "args":[1,9,9]
          keywords       | "kwargs":{"open":1,"any":9}
          nested         | "args":[{"size":1,"items":[{"holder":"a","no":9}]},{"x":{"holder":"a","pan":9}}]
          unplaced       | "args":[{"key":9,"children":[9]},9]
          celery.starmap | "kwargs":{"task":{"task":"context"},"it":[[1,9],[2,9]]}
          """)
  void aWorkerKnowsTheSecretsThatACallerHasNotMarked(String task, String members) {
    String call = "{\"task\":\"%s\",%s}".formatted(task, members);

    assertThat(Secrets.hide(SECRETS.mark(JsonMapper.shared().readTree(call))))
        .hasToString(call.replace("9", "\"[secret]\""));
  }

  @Test
  void aTaskWithoutSecretsIsNotAnnounced() {
    assertThat(SECRETS.byTask()).doesNotContainKey("open").hasSize(6);
  }
}
