package dev.warren.it.values.app;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.warren.Calls;
import dev.warren.Secret;
import dev.warren.Signal;
import dev.warren.TaskApi;
import dev.warren.TaskKey;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.type.TypeReference;

/** Tasks that return what they get, for each of many types. */
public final class Echoes {

  private Echoes() {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
  public sealed interface Pay permits Card, Sepa, Cash, Free {}

  public record Card(@Secret String number, ZonedDateTime until) implements Pay {}

  public record Sepa(String iban, Optional<Pay> otherwise) implements Pay {}

  public record Free() implements Pay {}

  public enum Cash implements Pay {
    COINS,
    NOTES
  }

  public record Box<T>(T content, List<T> more) {}

  public record Order(
      UUID id,
      long count,
      double weight,
      BigDecimal price,
      Instant at,
      LocalDateTime local,
      Duration took,
      Set<Integer> sizes,
      Box<Pay> pay) {}

  public interface Echo<T> {
    T echo(T value);

    /** Returns the value as a step's, a child's and a signal's. */
    List<T> relay(T value);
  }

  public abstract static class Ways<T> implements Echo<T> {
    @SuppressWarnings("unchecked") // each subclass implements one
    public Calls<Echo<T>> calls() {
      return Calls.of((Class<Echo<T>>) getClass().getInterfaces()[0]);
    }

    private TypeReference<T> type() {
      Type type =
          ((ParameterizedType) getClass().getGenericSuperclass()).getActualTypeArguments()[0];
      return new TypeReference<T>() {
        @Override
        public Type getType() {
          return type;
        }
      };
    }

    public Signal<T> signal() {
      return Signal.of("value", type());
    }

    @Override
    public T echo(T value) {
      return value;
    }

    @Override
    @Durable
    public List<T> relay(T value) {
      TaskContext context = TaskContext.current();
      return List.of(
          context.step("step", type(), () -> value),
          context.apply("child", calls().call(tasks -> tasks.echo(value))),
          context.awaitSignal("signal", signal()));
    }
  }

  @TaskApi
  public interface Accounts {
    String sync(
        @Nullable TaskContext context, @TaskKey String tenant, Map<String, Set<String>> roles);
  }

  @Component
  public static class AccountTasks implements Accounts {
    @Override
    @Task(limits = "accounts")
    public String sync(@Nullable TaskContext context, String name, Map<String, Set<String>> roles) {
      return (context == null ? "" : context.name()) + " " + name;
    }
  }

  @TaskApi
  public interface Pays extends Echo<Pay> {}

  @Component
  public static class OfPays extends Ways<Pay> implements Pays {}

  @TaskApi
  public interface PayLists extends Echo<List<Pay>> {}

  @Component
  public static class OfPayLists extends Ways<List<Pay>> implements PayLists {}

  @TaskApi
  public interface PayMaps extends Echo<Map<String, List<Pay>>> {}

  @Component
  public static class OfPayMaps extends Ways<Map<String, List<Pay>>> implements PayMaps {}

  @TaskApi
  public interface PaySets extends Echo<Set<Pay>> {}

  @Component
  public static class OfPaySets extends Ways<Set<Pay>> implements PaySets {}

  @TaskApi
  public interface MaybePays extends Echo<Optional<Pay>> {}

  @Component
  public static class OfMaybePays extends Ways<Optional<Pay>> implements MaybePays {}

  @TaskApi
  public interface PayBoxes extends Echo<Box<Pay>> {}

  @Component
  public static class OfPayBoxes extends Ways<Box<Pay>> implements PayBoxes {}

  @TaskApi
  public interface PayArrays extends Echo<Pay[]> {}

  @Component
  public static class OfPayArrays extends Ways<Pay[]> implements PayArrays {}

  @TaskApi
  public interface ZonedTimes extends Echo<ZonedDateTime> {}

  @Component
  public static class OfZonedTimes extends Ways<ZonedDateTime> implements ZonedTimes {}

  @TaskApi
  public interface OffsetTimes extends Echo<OffsetDateTime> {}

  @Component
  public static class OfOffsetTimes extends Ways<OffsetDateTime> implements OffsetTimes {}

  @TaskApi
  public interface Calendars extends Echo<Map<ZonedDateTime, OffsetDateTime>> {}

  @Component
  public static class OfCalendars extends Ways<Map<ZonedDateTime, OffsetDateTime>>
      implements Calendars {}

  @TaskApi
  public interface Orders extends Echo<Order> {}

  @Component
  public static class OfOrders extends Ways<Order> implements Orders {}
}
