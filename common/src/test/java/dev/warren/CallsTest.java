package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CallsTest {

  record Order(long id) {}

  interface Base<T> {
    T echo(T value);
  }

  @TaskApi(queue = "shop")
  interface Shop extends Base<Order> {
    long count(String... names);

    void ping() throws IOException;

    @TaskName(value = "shop.ship", aliases = "Shop.send")
    String ship(long count, String to);

    int sum(List<Long> counts);

    double price(long item);

    default String ship(long count) {
      return ship(count, "home");
    }
  }

  @TaskApi
  interface Overloaded {
    void send(int id);

    void send(String name);
  }

  private static final Calls<Shop> SHOP = Calls.of(Shop.class);

  @Test
  void aCallHasTheNameTheQueueAndTheTypesOfItsMethod() {
    assertThat(SHOP.call(shop -> shop.echo(new Order(7))))
        .isEqualTo(TaskRef.of("Shop.echo", Order.class).with(new Order(7)).onQueue("shop"));
    assertThat(SHOP.call(shop -> shop.count("a", "b")))
        .isEqualTo(TaskRef.of("Shop.count", Long.class).with("a", "b").onQueue("shop"));
    assertThat(SHOP.call(shop -> shop.ship(2)))
        .isEqualTo(TaskRef.of("shop.ship", String.class).with(2L, "home").onQueue("shop"));
    assertThat(SHOP.run(Shop::ping).task()).isEqualTo(TaskRef.of("Shop.ping", Void.class));
  }

  @Test
  void aLambdaMustMakeOneCallAndLeaveItsResultAlone() {
    assertThatThrownBy(() -> SHOP.call(shop -> 1)).hasMessageContaining("has called none");
    assertThatThrownBy(() -> SHOP.call(shop -> shop.ship(shop.count())))
        .hasMessageContaining("[Shop.count, shop.ship]");
    assertThatThrownBy(() -> SHOP.call(shop -> shop.count() + 1)).hasMessageContaining("unchanged");
    assertThatThrownBy(() -> SHOP.call(shop -> shop.ship(1).length()))
        .hasMessageContaining("has not run yet");
  }

  @Test
  void aStepLeavesOutTheResultOfTheOneBefore() {
    TaskCall<Long> count = SHOP.call(shop -> shop.count("a"));

    assertThat(
            Chain.of(count).then(SHOP, (shop, counted) -> shop.ship(counted, "far")).last().args())
        .isEqualTo(List.of("far"));
    assertThat(Chord.of(Group.of(count), SHOP, Shop::sum).callback().args()).isEmpty();
    assertThatThrownBy(
            () -> Chain.of(count).then(SHOP, (shop, counted) -> shop.ship(counted + 1, "far")))
        .hasMessageContaining("first argument");
  }

  @Test
  void aReferenceToAMethodWithOneParameterIsTheTaskOfAMap() {
    assertThat(SHOP.task(Shop::price)).isEqualTo(TaskRef.of("Shop.price", Double.class));
    assertThat(SHOP.task(Shop::sum)).isEqualTo(TaskRef.of("Shop.sum", Integer.class));
    assertThat(SHOP.task(Shop::echo)).isEqualTo(TaskRef.of("Shop.echo", Order.class));
    assertThatThrownBy(() -> SHOP.task((Shop shop, Long count) -> shop.ship(count, "far")))
        .hasMessageContaining("a method with one parameter");
  }

  @Test
  void aWrongInterfaceIsNamed() {
    assertThatThrownBy(() -> Calls.of(Overloaded.class))
        .hasMessageContaining("Overloaded.send")
        .hasMessageContaining("@TaskName");
    assertThatThrownBy(() -> Calls.of(Runnable.class))
        .hasMessageContaining(
            "java.lang.Runnable must be an interface with the annotation @TaskApi");
  }

  @Test
  void callsAreValues() {
    Supplier<TaskCall<Object>> call =
        () ->
            TaskRef.of("t", Object.class)
                .with(new int[] {1}, "a")
                .countdown(Duration.ofHours(1))
                .label("a", "b");

    assertThat(call.get())
        .isEqualTo(call.get())
        .hasSameHashCodeAs(call.get())
        .isNotEqualTo(call.get().priority(1))
        .isNotEqualTo(call.get().kwarg("k", 1));
  }
}
