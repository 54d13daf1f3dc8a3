package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.WireFormat;
import dev.warren.worker.TaskContext;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jetbrains.kotlin.cli.common.ExitCode;
import org.jetbrains.kotlin.cli.jvm.K2JVMCompiler;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tasks in Kotlin behave as Kotlin's own callers expect. */
class KotlinTasksTest {

  private static final String SOURCE =
      """
      data class Order(val item: String, val count: Int = 1)

      @JvmInline value class Cents(val amount: Long) {
        init { require(amount >= 0) { "negative" } }
      }
      class Tasks {
        fun twice(price: Cents, tip: Cents? = null): Cents = Cents(2 * price.amount + (tip?.amount ?: 0))
        fun half(n: Int): Result<Int> = runCatching { require(n % 2 == 0) { "odd" }; n / 2 }
        fun greet(name: String, greeting: String = "Hello", mark: String?): String =
          greeting + " " + name + (mark ?: ".")

        fun total(order: Order): Int = order.count * 10

        fun nothing() {}

        suspend fun waits(): Int = 1
      }
      """;

  @TempDir private static Path folder;

  private static final JsonMapper MAPPER = new WireFormat(10_000).mapper();
  private static Object tasks;

  @BeforeAll
  static void compile() throws IOException, ReflectiveOperationException {
    Path source = Files.writeString(folder.resolve("Tasks.kt"), SOURCE);
    ExitCode result =
        new K2JVMCompiler()
            .exec(
                new PrintStream(System.err, true),
                "-no-stdlib",
                "-java-parameters",
                "-jvm-target",
                "17",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                folder.toString(),
                source.toString());
    assertThat(result).isEqualTo(ExitCode.OK);
    URLClassLoader loader = new URLClassLoader(new java.net.URL[] {folder.toUri().toURL()});
    tasks = loader.loadClass("Tasks").getConstructor().newInstance();
  }

  @Test
  void anOmittedParameterHasItsDefaultValueOrNull() throws Throwable {
    assertThat(call("greet", "\"Ada\"")).isEqualTo("Hello Ada.");
    assertThat(call("greet", "\"Ada\"", "\"Hi\"", "\"!\"")).isEqualTo("Hi Ada!");
  }

  @Test
  void aParameterWithoutDefaultIsRequired() {
    assertThatThrownBy(() -> call("greet")).hasMessageContaining("argument 'name' is missing");
  }

  @Test
  void dataClassesBindWithTheirDefaultValues() throws Throwable {
    assertThat(call("total", "{\"item\": \"cup\"}")).isEqualTo(10);
    assertThat(call("total", "{\"item\": \"cup\", \"count\": 3}")).isEqualTo(30);
  }

  @Test
  void aFunctionWithoutAReturnValueReturnsNull() throws Throwable {
    assertThat(call("nothing")).isNull();
  }

  @Test
  void aValueClassTravelsAsItsValue() throws Throwable {
    assertThat(MAPPER.writeValueAsString(call("twice", "21"))).isEqualTo("42");
    assertThat(MAPPER.writeValueAsString(call("twice", "21", "8"))).isEqualTo("50");
    assertThatThrownBy(() -> call("twice", "-1")).hasStackTraceContaining("negative");
  }

  @Test
  void aResultIsItsValueOrItsFailure() throws Throwable {
    assertThat(call("half", "8")).isEqualTo(4);
    assertThatThrownBy(() -> call("half", "7"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("odd");
  }

  @Test
  void aSuspendFunctionIsRefusedAtTheStart() {
    assertThatThrownBy(() -> call("waits"))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("remove suspend");
  }

  private static Object call(String name, String... args) throws Throwable {
    Method method =
        Arrays.stream(tasks.getClass().getMethods())
            .filter(m -> m.getName().matches(name + "(-[^$]+)?"))
            .findFirst()
            .orElseThrow();
    List<JsonNode> values = Arrays.stream(args).map(MAPPER::readTree).toList();
    return new TaskMethod(BeanMethod.of(tasks, method), MAPPER)
        .call(values, Map.of(), mock(TaskContext.class));
  }
}
