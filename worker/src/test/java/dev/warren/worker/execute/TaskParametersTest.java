package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Kwargs;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.declare.PlainTasks;
import dev.warren.worker.reflect.TaskParameter;
import dev.warren.worker.reflect.TaskParameter.Kind;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class TaskParametersTest {

  enum Speed {
    SLOW,
    @JsonProperty("at once")
    FAST
  }

  record Sku(@JsonValue String code) {}

  record Line(
      @JsonProperty(value = "item", required = true) Sku sku,
      BigDecimal price,
      @JsonIgnore int hidden) {}

  record Tree(String name, List<Tree> children) {}

  public static class Tasks {
    @Task("kinds")
    public void kinds(
        long id,
        TaskContext context,
        Optional<Speed> speed,
        @Kwargs Map<String, Boolean> flags,
        String... notes) {}

    @Task("model")
    public void model(List<Line> lines, Tree tree) {}

    @Task("values")
    public void values(
        Instant at,
        LocalDate day,
        Duration wait,
        UUID id,
        byte[] image,
        Object any,
        JsonNode json) {}
  }

  private final JsonMapper mapper = new WireFormat(10_000).mapper();
  private final TaskRegistry registry = new TaskRegistry(new WireFormat(1 << 20));

  @BeforeEach
  void register() {
    PlainTasks.register(new Tasks(), registry);
  }

  private JsonNode json(String text) {
    return mapper.readTree(text.replace('\'', '"'));
  }

  @Test
  void eachParameterThatTakesArgumentsHasItsNameItsKindAndItsSchema() {
    assertThat(registry.parametersOf("kinds"))
        .extracting(TaskParameter::name, TaskParameter::kind, TaskParameter::schema)
        .containsExactly(
            tuple("id", Kind.REQUIRED, json("{'type':'integer'}")),
            tuple("speed", Kind.OPTIONAL, json("{'type':'string','enum':['SLOW','at once']}")),
            tuple("notes", Kind.REST, json("{'type':'string'}")),
            tuple(
                "flags",
                Kind.KEYWORDS,
                json("{'type':'object','additionalProperties':{'type':'boolean'}}")));
    assertThat(registry.parametersOf("none")).isNull();
  }

  @Test
  void aSchemaFollowsJacksonsAnnotationsAndEndsWhereATypeHoldsItself() {
    assertThat(registry.parametersOf("model"))
        .extracting(TaskParameter::schema)
        .containsExactly(
            json(
                """
                {'type':'array','items':{'type':'object','required':['item'],
                  'properties':{'item':{'type':'string'},'price':{'type':'number'}}}}\
                """),
            json(
                """
                {'type':'object','properties':{'name':{'type':'string'},'children':{'type':'array','items':{}}}}\
                """));
  }

  @Test
  void valuesThatTravelAsTextsAreTextsAndAnyJsonIsLeftOpen() {
    assertThat(registry.parametersOf("values"))
        .extracting(TaskParameter::schema)
        .containsExactly(
            json("{'type':'string','format':'date-time'}"),
            json("{'type':'string','format':'date'}"),
            json("{'type':'string','format':'duration'}"),
            json("{'type':'string','format':'uuid'}"),
            json("{'type':'string','contentEncoding':'base64'}"),
            json("{}"),
            json("{}"));
  }
}
