package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.TaskCall;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.SharedValues;
import dev.warren.wire.WireFormat;
import dev.warren.worker.declare.PlainTasks;
import dev.warren.worker.reflect.BeanMethod;
import dev.warren.worker.reflect.TaskParameter;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tasks in Kotlin behave as Kotlin's own callers expect. */
@Tag("slow")
class KotlinTasksTest {

  private static final String SOURCE =
      """
      import dev.warren.*

      data class Order(val item: String, val count: Int = 1)

      data class Parcel(val to: String, val grams: Int) { constructor(to: String, kilos: Double) : this(to, 1) }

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

        fun post(parcel: Parcel) {}

        suspend fun waits(): Int = 1
      }

      fun fulfil(c: dev.warren.worker.TaskContext): Int {
        val twice = dev.warren.worker.Retry.times(2)
        val list = object : tools.jackson.core.type.TypeReference<List<Int>>() {}
        c.step("tell") { println() }
        c.step("mail", twice) { println() }
        return c.step("a", Int::class.java) { 1 } + c.step("b", twice, Int::class.java) { 2 } +
          c.step("c", list) { listOf(3) }.size + c.step("d", twice, list) { listOf(4) }.size +
          c.stepOnce("e", Int::class.java) { 5 } + c.stepOnce("f", twice, Int::class.java) { 6 }
      }

      interface Sink<T> { fun drop(what: String): T }
      enum class Size { SMALL, LARGE }
      @com.fasterxml.jackson.annotation.JsonTypeInfo(use = com.fasterxml.jackson.annotation.JsonTypeInfo.Id.SIMPLE_NAME)
      sealed interface Answer { data class Yes(val why: String) : Answer }

      @TaskApi(queue = "shop") interface Shop : Sink<Unit> {
        fun order(item: String, count: Int = 2): Order
        fun ship(order: Order, to: String = "home"): String
        fun tell(text: String)
        fun sum(orders: List<Order>): Int
        fun size(count: Int): Size
        fun pack(size: Size): Answer
        fun file(answer: Answer)
        fun cup(): Order = order("cup")
      }

      class ShopTasks : Shop {
        override fun order(item: String, count: Int) = Order(item, count)
        override fun ship(order: Order, to: String) = order.item + " to " + to
        override fun tell(text: String) {}
        override fun sum(orders: List<Order>) = orders.size
        override fun size(count: Int) = Size.SMALL
        override fun pack(size: Size): Answer = Answer.Yes("fits")
        override fun file(answer: Answer) {}
        override fun drop(what: String) {}
      }

      class Caller {
        private val shop = Calls.of(Shop::class.java)
        private val tea = shop.call { it.order("tea") }

        fun lambdas() = listOf(tea, shop.call { it.order(count = 3, item = "tea") }, shop.call(Shop::cup), shop.task(Shop::pack).with())
        fun units() = listOf(shop.run { it.tell("a") }, shop.call { it.tell("a") }, shop.call { it.drop("a") })
        fun steps() = Chain.of(tea)
          .then(shop) { tasks, order -> tasks.ship(order) }
          .then(shop, Shop::tell)
          .thenOnly(Chord.of(Group.of(tea), shop) { tasks, orders -> tasks.sum(orders) }.callback())
          .then(shop, Shop::size).then(shop, Shop::pack).then(shop, Shop::file)
          .links().drop(1).map { it.call() }
        fun copied() = Chain.of(tea).then(shop) { tasks, order -> tasks.ship(order.copy(item = "cup")) }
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
                "25",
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
  @ExtendWith(OutputCaptureExtension.class)
  void theStartNamesJacksonsModuleIfAnArgumentNeedsIt(CapturedOutput output) throws Exception {
    Class<?> parcel = tasks.getClass().getClassLoader().loadClass("Parcel");
    JsonMapper bare = JsonMapper.builder().build();

    var unused =
        new TaskMethod(
            BeanMethod.of(tasks, tasks.getClass().getMethod("post", parcel)),
            bare,
            new SharedValues(new WireFormat(1024).payloads(), bare, secrets -> {}));

    assertThat(output).contains("Parcel has no constructor", "jackson-module-kotlin");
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

  private static Object create(String name) throws ReflectiveOperationException {
    return tasks.getClass().getClassLoader().loadClass(name).getConstructor().newInstance();
  }

  /** The calls that a function of the Kotlin caller makes, as {@code Shop.order[tea, 2]}. */
  private static List<String> recorded(String function) throws ReflectiveOperationException {
    Object caller = create("Caller");
    List<?> calls = (List<?>) caller.getClass().getMethod(function).invoke(caller);
    return calls.stream()
        .map(TaskCall.class::cast)
        .map(call -> call.task().name() + call.args())
        .toList();
  }

  @Test
  void aLambdaRecordsACallWithItsDefaultsAndNamedArguments() throws Exception {
    assertThat(recorded("lambdas"))
        .containsExactly(
            "Shop.order[tea, 2]", "Shop.order[tea, 3]", "Shop.order[cup, 2]", "Shop.pack[]");
  }

  @Test
  void aFunctionThatReturnsUnitIsRecordedByCallAndByRun() throws Exception {
    assertThat(recorded("units")).containsExactly("Shop.tell[a]", "Shop.tell[a]", "Shop.drop[a]");
  }

  @Test
  void aStepTakesAnEarlierResultOfATypeThatIsNeverNull() throws Exception {
    assertThat(recorded("steps"))
        .containsExactly(
            "Shop.ship[home]",
            "Shop.tell[]",
            "Shop.sum[]",
            "Shop.size[]",
            "Shop.pack[]",
            "Shop.file[]");
    assertThatThrownBy(() -> recorded("copied"))
        .hasStackTraceContaining("first argument of Shop.ship, unchanged");
  }

  @Test
  void aWorkerTakesTheDefaultsOfItsInterfaceForAnOlderMessage() throws Throwable {
    TaskRegistry registry = new TaskRegistry(new WireFormat(10_000));
    PlainTasks.register(create("ShopTasks"), registry);
    List<JsonNode> args = List.of(MAPPER.readTree("\"tea\""));
    RunningTask context = RunningTask.uncalled("test");

    assertThat(registry.call("Shop.order", args, Map.of(), context))
        .hasToString("Order(item=tea, count=2)");
    assertThat(registry.call("Shop.tell", args, Map.of(), context)).isNull();
    assertThat(registry.call("Shop.drop", args, Map.of(), context)).isNull();
    assertThat(registry.parametersOf("Shop.order"))
        .extracting(TaskParameter::kind)
        .containsExactly(TaskParameter.Kind.REQUIRED, TaskParameter.Kind.OPTIONAL);
  }

  private static Object call(String name, String... args) throws Throwable {
    Method method =
        Arrays.stream(tasks.getClass().getMethods())
            .filter(m -> m.getName().matches(name + "(-[^$]+)?"))
            .findFirst()
            .orElseThrow();
    List<JsonNode> values = Arrays.stream(args).map(MAPPER::readTree).toList();
    return new TaskMethod(
            BeanMethod.of(tasks, method),
            MAPPER,
            new SharedValues(new WireFormat(1024).payloads(), MAPPER, secrets -> {}))
        .call(values, Map.of(), RunningTask.uncalled("test"));
  }
}
