package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.WireFormat;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SealedTypesTest {

  public sealed interface Shape permits Dot {}

  public record Dot(int x) implements Shape {}

  public record Drawing(Map<String, Shape> shapes, Optional<Drawing> behind) {}

  public record Marked(
      @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME) Shape shape, @JsonIgnore Shape cached) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
  public sealed interface Named permits Holder {}

  public record Holder(Shape shape) implements Named {}

  public sealed interface Parsed permits Word {
    @JsonCreator
    static Parsed of(String text) {
      return new Word(text);
    }
  }

  public record Word(String text) implements Parsed {}

  public static class Tasks {
    public void bare(Shape shape) {}

    public void list(List<Shape> shapes) {}

    public void component(Drawing drawing) {}

    public void subtype(Named named) {}

    public void concrete(Dot dot) {}

    public void marked(Marked marked) {}

    public void creator(Parsed parsed) {}
  }

  private final TaskRegistry registry = new TaskRegistry(new WireFormat(1024));

  private void register(String name) {
    Method method =
        Arrays.stream(Tasks.class.getMethods())
            .filter(one -> one.getName().equals(name))
            .findAny()
            .orElseThrow();
    registry.register(name, new Tasks(), method);
  }

  @ParameterizedTest
  @ValueSource(strings = {"bare", "list", "component", "subtype"})
  void aParameterWithASealedTypeWithoutTypeInformationStopsTheStart(String name) {
    assertThatThrownBy(() -> register(name))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll("Tasks." + name, "$Shape", "@JsonTypeInfo");
  }

  @ParameterizedTest
  @ValueSource(strings = {"concrete", "marked", "creator"})
  void oneThatJacksonCanReadDoesNot(String name) {
    register(name);

    assertThat(registry.names()).containsExactly(name);
  }
}
