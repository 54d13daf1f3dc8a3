package dev.warren.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.warren.Droppable;
import dev.warren.wire.codec.ValueCheck;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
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
class ValueCheckTest {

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
          List.of("Map<String, Object>", "Map.of(\"a\", new Point(++Seed.last))"),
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
  private final ValueCheck check = new ValueCheck(mapper);

  @Test
  void exactlyTheFieldsAndConstantsThatChangeInGeneratedTypesAreRefused(@TempDir Path folder)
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
        assertRefusedIfChanged(loader.loadClass("C" + i));
        Class<?> type = loader.loadClass("E" + i);
        for (Object constant : type.getEnumConstants()) {
          assertThat(loss(constant, mapper.constructType(type)) == null)
              .isEqualTo(constant.equals(copy(constant, type)));
        }
      }
    }
  }

  private void assertRefusedIfChanged(Class<?> type) throws ReflectiveOperationException {
    var constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    Object sent = constructor.newInstance();
    Object received = copy(sent, type);
    boolean isEqual = true;
    for (Field field : type.getDeclaredFields()) {
      field.setAccessible(true);
      isEqual &= Objects.equals(field.get(sent), field.get(received));
    }
    assertThat(loss(sent, mapper.constructType(type)) == null).as("%s", type).isEqualTo(isEqual);
  }

  private static String bean(int number, Random random) {
    StringBuilder source = new StringBuilder("class C" + number + " { public int f0;\n");
    for (int i = 1; i < 3; i++) {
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

    assertThat(loss(Bill.of(new HalfPrice()), bill)).contains("HalfPrice would arrive as a plain");
    assertThat(loss(Bill.of(new Line() {}), bill)).isNull();
    assertThat(loss(Bill.of(new Line()), bill)).isNull();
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
  void aTypeThatChoosesItsOwnLayoutPasses() {
    Node root = new Node();
    root.children.add(new Node());
    root.children.get(0).parent = root;
    JavaType tree = mapper.constructType(Tree.class);

    assertThat(loss(new Tree(new Code("a"), root, Set.of(), Bill.of(new Line())), tree)).isNull();
  }

  @JsonDeserialize(as = Euros.class)
  interface Money {}

  record Euros(long cents) implements Money {}

  @Test
  void anImplementationThatItsTypeNamesIsNoMismatch() {
    assertThat(loss(new Euros(5), mapper.constructType(Money.class))).isNull();
  }

  record Login(String user, @JsonIgnore @Nullable String token) {}

  static class Cached {
    public int id;
    @Droppable transient int hash = 0;
  }

  record Box<T>(T content) {}

  record Facts(Map<String, Object> all) {}

  record Priced(@JsonFormat(pattern = "uuuu-MM-dd HH:mm") LocalDateTime at) {}

  /** Equal by its id, as many entities are. */
  static final class Customer {
    public int id;
    @JsonIgnore public String mail = "";

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Customer customer && customer.id == id;
    }

    @Override
    public int hashCode() {
      return id;
    }
  }

  static final class OnlyWritten {
    private final int cents;

    OnlyWritten(long euros, long cents) {
      this.cents = (int) (100 * euros + cents);
    }

    OnlyWritten(int euros, int cents, int tax) {
      this(euros, (long) cents + tax);
    }

    public int getCents() {
      return cents;
    }
  }

  @Test
  void whatArrivesEqualPasses() {
    assertHarmlessValuesPass();
  }

  private void assertHarmlessValuesPass() {
    Cached cached = new Cached();
    cached.hash = 7;
    List<Object> values =
        List.of(
            new Login("ada", null),
            cached,
            new Facts(Map.of("id", 7L, "rate", 0.1f, "none", Double.NaN, "tags", List.of("a"))),
            new Box<>(new Box<>(LocalDate.of(2030, 3, 1))),
            new Priced(LocalDateTime.of(2030, 3, 1, 0, 30)),
            ZonedDateTime.parse("2030-03-01T00:30:00+01:00[Europe/Berlin]"),
            new Tags(new HashSet<>(List.of(new Line(), new Line(), new Line()))),
            Date.from(Instant.ofEpochMilli(5)),
            Map.of("day", LocalDate.of(2030, 3, 1)),
            new OnlyWritten(1, 2));

    assertThat(values).allSatisfy(value -> assertThat(loss(value, null)).isNull());
  }

  record Tags(HashSet<Line> lines) {}

  @Test
  void whatWouldChangeIsRefusedAlsoAfterAValueOfItsClassHasPassed() {
    Customer customer = new Customer();
    customer.mail = "ada@example.org";
    assertHarmlessValuesPass();

    assertThat(loss(new Login("ada", "t-1"), null)).startsWith("Login.token would arrive as null");
    assertThat(loss(List.of(new Box<>(new Login("ada", "t-1"))), null)).contains("Login.token");
    assertThat(loss(customer, null)).startsWith("Customer.mail");
    assertThat(loss(new Priced(LocalDateTime.of(2030, 3, 1, 0, 30, 15)), null))
        .startsWith("Priced.at");
    assertThat(loss(new Facts(Map.of("line", new Line())), null))
        .containsPattern("^in Facts.all, a .*Line would arrive as a plain Map");
    assertThat(loss(new OnlyWritten(1, 2), mapper.constructType(OnlyWritten.class)))
        .contains("cannot be read back");
  }

  record Card(String number) {}

  @Test
  void aKeyThatWouldChangeIsRefusedAlsoWhereTheSenderKnowsNoType() {
    assertThat(loss(Map.of(new Card("1"), "x"), null)).contains("as the key of a map");
    assertThat(loss(Map.of(LocalDate.of(2030, 3, 1), "x", 7L, "y"), null)).isNull();
  }

  static final class Sku {
    public String code = "A-1";
    transient String label = "";
    private int hash;

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Sku sku && sku.code.equals(code);
    }

    @Override
    public int hashCode() {
      hash = code.hashCode();
      return hash;
    }
  }

  @Test
  void aCacheIsNoLossIfTheClassHasAnEqualsThatDoesWithoutIt() {
    Sku sku = new Sku();
    sku.label = "a label";
    var _ = sku.hashCode();

    assertThat(loss(sku, null)).isNull();
  }

  static final class Defaulting extends HashMap<String, Object> {
    private static final long serialVersionUID = 1L;

    @Override
    public Object get(Object key) {
      return getOrDefault(key, "none");
    }
  }

  static final class Dice {
    public int sides = 6;
    private final Random random = new Random();

    int roll() {
      return random.nextInt(sides);
    }
  }

  @Test
  @SuppressWarnings("IdentityHashMapUsage") // it is what must be refused
  void whatWouldBehaveDifferentlyIsRefusedWithARemedyThatNeedsNoAnnotation() {
    Properties defaults = new Properties();
    defaults.setProperty("a", "b");
    Set<String> caseless = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    caseless.add("A");

    for (Object value :
        List.of(
            new Defaulting(),
            new IdentityHashMap<>(Map.of("a", 1)),
            new Properties(defaults),
            Collections.unmodifiableSet(caseless))) {
      assertThat(loss(value, null)).endsWith("or a LinkedHashMap");
      assertThat(loss(new Facts(Map.of("a", value)), null)).endsWith("or a LinkedHashMap");
    }
    assertThat(loss(new Dice(), null)).contains("Dice.random", "or pass a record");
  }

  record Counted(String name) {
    static final AtomicInteger MADE = new AtomicInteger();

    Counted {
      MADE.incrementAndGet();
    }
  }

  @Test
  void aRecordOfScalarsIsReadBackOnlyOnce() {
    Stream.of("a", "b", "c").forEach(name -> assertThat(loss(new Counted(name), null)).isNull());

    assertThat(Counted.MADE).hasValue(3 + 1);
  }

  private String loss(Object value, JavaType declared) {
    return check.loss(value, declared, false);
  }

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Update(@Nullable List<String> roles) {}

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Rename(String name) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  static final class Filter {
    public @Nullable List<String> tags = new ArrayList<>();
  }

  @Test
  void emptyAndNullAreDifferentValues() {
    Filter unset = new Filter();
    unset.tags = null;

    assertThat(List.of(new Update(null), new Rename("a"), new Filter()))
        .allSatisfy(value -> assertThat(loss(value, null)).isNull());
    assertThat(loss(new Update(List.of()), null)).startsWith("Update.roles is empty");
    assertThat(loss(new Rename(""), null)).startsWith("Rename.name is empty");
    assertThat(loss(unset, null)).startsWith("Filter.tags is null");
  }

  static final class Problem {
    private @Nullable String title;

    public String getTitle() {
      return title == null ? "Not Found" : title.substring(0, Math.min(9, title.length()));
    }

    public void setTitle(String title) {
      this.title = title;
    }
  }

  @Test
  void aGetterMayDeriveADefaultButNotChangeAValue() {
    Problem problem = new Problem();
    assertThat(loss(problem, null)).isNull();

    problem.setTitle("Not Found anywhere");
    assertThat(loss(problem, null)).startsWith("Problem.title");
  }

  @JsonIgnoreProperties("hibernateLazyInitializer")
  public static class Account {
    @JsonIgnore @Nullable String hash;

    public int getId() {
      return 1;
    }
  }

  public record Loader(Object getImplementation) {}

  /** Has the name and the method by which the check knows a proxy of Hibernate. */
  public static final class HibernateProxy extends Account {
    private final Account entity = new Account();

    public Loader getHibernateLazyInitializer() {
      return new Loader(entity);
    }
  }

  @Test
  void aLazyProxyIsCheckedAsItsEntityIs() {
    HibernateProxy proxy = new HibernateProxy();
    JavaType account = mapper.constructType(Account.class);
    assertThat(loss(proxy, account)).isNull();

    proxy.entity.hash = "c0ffee";
    assertThat(List.of(loss(proxy, account), loss(proxy, null)))
        .allMatch(loss -> loss.startsWith("Account.hash would arrive as null"));
  }
}
