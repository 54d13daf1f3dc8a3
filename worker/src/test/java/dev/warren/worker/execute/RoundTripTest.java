package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.warren.wire.WireFormat;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.json.JsonMapper;

/** What the check says of a value is what happens to it in JSON. */
@NullMarked
class RoundTripTest {

  private static final int CLASSES = 60;

  /** Each has a type, and a value that differs from those of earlier objects. */
  private static final List<List<String>> VALUES =
      List.of(
          List.of("long", "++Seed.last"),
          List.of("String", "\"s\" + ++Seed.last"),
          List.of("UUID", "new UUID(1, ++Seed.last)"),
          List.of("Instant", "Instant.ofEpochSecond(++Seed.last)"),
          List.of("List<Long>", "List.of(++Seed.last)"),
          List.of("Map<String, Point>", "Map.of(\"a\", new Point(++Seed.last))"),
          List.of("Map<String, Object>", "Map.of(\"a\", ++Seed.last)"),
          List.of("Point", "new Point(++Seed.last)"));

  /** T is the type, V the value, and # the field's number. Accessors are also as Lombok's. */
  private static final List<String> FIELDS =
      List.of(
          "public T f# = V;",
          "public final T f# = V;",
          "public transient T f# = V;",
          "private T f# = V;",
          "@JsonProperty(\"other#\") private T f# = V;",
          "private T f# = V; public T getF#() { return f#; }",
          "private final T f# = V; public T getF#() { return f#; }",
          "private T f# = V; public T getF#() { return f#; } public void setF#(T v) { f# = v; }",
          "private T _f# = V; public T getF#() { return _f#; } public void setF#(T v) { _f# = v; }",
          "@JsonIgnore private T f# = V; public T getF#() { return f#; }",
          "private T f# = V; @JsonIgnore public T getF#() { return f#; }",
          "@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) public T f# = V;",
          "@JsonProperty(access = JsonProperty.Access.READ_ONLY) public T f# = V;");

  private final JsonMapper mapper = new WireFormat(100_000).mapper();
  private final RoundTrip check = new RoundTrip(mapper);

  @Test
  void exactlyTheFieldsAndConstantsThatChangeInGeneratedTypesAreReported(@TempDir Path folder)
      throws Exception {
    Random random = new Random(Long.getLong("warren.fuzz.seed", 69));
    StringBuilder source =
        new StringBuilder(
            """
            import com.fasterxml.jackson.annotation.*; import java.time.*; import java.util.*;
            class Seed { static long last; }
            record Point(long x) {}
            """);
    for (int i = 0; i < CLASSES; i++) {
      source
          .append(i % 4 == 0 ? record(i, random) : bean(i, random))
          .append(enumeration(i, random));
    }
    Path file = Files.writeString(folder.resolve("Types.java"), source);
    String path = System.getProperty("java.class.path");
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-parameters", "-cp", path, file.toString()))
        .isZero();

    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
      for (int i = 0; i < CLASSES; i++) {
        assertChangedFieldsAreReported(loader.loadClass("C" + i));
        Class<?> type = loader.loadClass("E" + i);
        for (Object constant : type.getEnumConstants()) {
          assertThat(check.mismatch(constant, mapper.constructType(type)) == null)
              .isEqualTo(constant.equals(copy(constant, type)));
        }
      }
    }
  }

  private void assertChangedFieldsAreReported(Class<?> type) throws ReflectiveOperationException {
    var constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    Object sent = constructor.newInstance();
    Object received = copy(sent, type);
    String losses = check.losses(mapper.constructType(type)).toString();
    for (Field field : type.getDeclaredFields()) {
      field.setAccessible(true);
      String number = field.getName().replaceAll("\\D", "");
      assertThat(losses.matches(".*\\.(_?f|other)" + number + " .*"))
          .as("%s in %s", field.toGenericString(), losses)
          .isEqualTo(!Objects.equals(field.get(sent), field.get(received)));
    }
    assertThat(check.mismatch(sent, mapper.constructType(type))).isNull();
  }

  private static String bean(int number, Random random) {
    StringBuilder source = new StringBuilder("class C" + number + " { public int f0;\n");
    for (int i = 1; i < 6; i++) {
      List<String> value = pick(VALUES, random);
      source.append(
          pick(FIELDS, random)
              .replace("#", String.valueOf(i))
              .replace("T ", value.get(0) + " ")
              .replace("V;", value.get(1) + ";"));
    }
    return source + "}\n";
  }

  private static String record(int number, Random random) {
    List<String> one = pick(VALUES, random);
    List<String> other = pick(VALUES.subList(1, VALUES.size()), random);
    return "record C%d(%s f1, %s %s f2) { C%d() { this(%s, %s); } }\n"
        .formatted(
            number,
            one.get(0),
            pick(List.of("", "@JsonIgnore", "@JsonProperty(\"other2\")"), random),
            other.get(0),
            number,
            one.get(1),
            other.get(1));
  }

  private static String enumeration(int number, Random random) {
    return "enum E%d { A, B {}, C; %s public String %s() { return \"n\" + ordinal() %% %d; } }\n"
        .formatted(
            number,
            pick(List.of("", "@JsonValue"), random),
            pick(List.of("toString", "label"), random),
            2 + random.nextInt(2));
  }

  private static <T> T pick(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }

  private <T> T copy(Object value, Class<T> type) {
    return mapper.readValue(mapper.writeValueAsString(value), type);
  }

  static class Line {
    public int cents = 1000;
  }

  static class HalfPrice extends Line {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
  sealed interface Part {}

  record Lines(List<Line> lines) implements Part {}

  record Bill(Map<String, Optional<Part>> parts) {
    static Bill of(Line line) {
      return new Bill(Map.of("a", Optional.of(new Lines(List.of(new Line(), line)))));
    }
  }

  @Test
  void aSubclassIsFoundAtAnyDepthUnlessItIsAnonymousAndAddsNothing() {
    JavaType bill = mapper.constructType(Bill.class);

    assertThat(check.mismatch(Bill.of(new HalfPrice()), bill))
        .contains("HalfPrice would arrive as a plain");
    assertThat(check.mismatch(Bill.of(new Line() {}), bill)).isNull();
    assertThat(check.mismatch(Bill.of(new Line()), bill)).isNull();
  }

  static class Invited {
    public final List<Line> lines = new ArrayList<>();
    private final Clock clock = Clock.systemUTC();

    public Clock getClock() {
      return clock;
    }
  }

  @Test
  void aFinalFieldArrivesUnlessItsTypeIsNoData() {
    Invited read = mapper.readValue("{\"lines\":[{\"cents\":5}],\"clock\":{}}", Invited.class);

    assertThat(read.lines).singleElement().extracting(line -> line.cents).isEqualTo(5);
    assertThat(check.losses(mapper.constructType(Invited.class)))
        .singleElement()
        .asString()
        .startsWith("Invited.clock does not travel");
  }

  static final class Unit {
    private static final Unit METRE = new Unit();

    public final String code = "m";
    public final List<String> names = List.of("metre");

    @JsonCreator
    static Unit of(@JsonProperty("code") String code) {
      return METRE;
    }
  }

  @Test
  void aMessageCannotChangeAConstantThatAFactoryReturns() {
    assertThat(mapper.readValue("{\"code\":\"m\",\"names\":[\"mile\"]}", Unit.class).names)
        .containsExactly("metre");
  }

  record Code(@JsonValue String text) {}

  static class Node {
    @JsonUnwrapped public Line line = new Line();
    @JsonManagedReference public List<Node> children = new ArrayList<>();
    @JsonBackReference public @Nullable Node parent;
  }

  record Tree(Code code, Node root, Set<String> tags, Bill bill) {}

  @Test
  void aTypeThatChoosesItsOwnLayoutIsTrusted() {
    Node root = new Node();
    root.children.add(new Node());
    root.children.get(0).parent = root;
    JavaType tree = mapper.constructType(Tree.class);

    assertThat(check.losses(tree)).isEmpty();
    assertThat(check.mismatch(new Tree(new Code("a"), root, Set.of(), Bill.of(new Line())), tree))
        .isNull();
  }

  @JsonDeserialize(as = Euros.class)
  interface Money {}

  record Euros(long cents) implements Money {}

  @Test
  void anImplementationThatItsTypeNamesIsNoMismatch() {
    assertThat(check.mismatch(new Euros(5), mapper.constructType(Money.class))).isNull();
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface Entity {}

  @Entity
  static class Owner {
    public transient int visits;
    public List<Line> lines = List.of(new HalfPrice());
  }

  @Test
  void anEntityIsReportedWithItsFieldsAndItsAssociationsAreNotRead() {
    JavaType owner = mapper.constructType(Owner.class);

    assertThat(check.losses(owner).toString())
        .contains("Owner is an entity", "Owner.visits does not travel", "remove transient");
    assertThat(check.mismatch(new Owner(), owner)).isNull();
  }
}
