package dev.warren.it.values;

import dev.warren.it.values.app.Echoes.Box;
import dev.warren.it.values.app.Echoes.Card;
import dev.warren.it.values.app.Echoes.Cash;
import dev.warren.it.values.app.Echoes.Free;
import dev.warren.it.values.app.Echoes.Order;
import dev.warren.it.values.app.Echoes.Pay;
import dev.warren.it.values.app.Echoes.Sepa;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Generates values, with a liking for those at the edges of their types. */
record RandomValues(Random random) {

  private <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  <T> List<T> some(Supplier<T> one) {
    return Stream.generate(one).limit(random.nextInt(4)).toList();
  }

  String text() {
    return String.join("", some(() -> oneOf(List.of("a", "ß", "😀", "\"", "\\", "\n", "@type"))));
  }

  ZonedDateTime zoned() {
    Instant twiceInBerlin = Instant.parse("2030-10-27T01:30:00Z");
    Instant any =
        Instant.ofEpochSecond(
            random.nextLong(-4_000_000_000L, 8_000_000_000L), random.nextInt(1_000_000_000));
    return oneOf(List.of(any, any, twiceInBerlin))
        .atZone(
            ZoneId.of(
                oneOf(
                    List.of(
                        "Europe/Berlin",
                        "America/St_Johns",
                        "Asia/Kathmandu",
                        "UTC",
                        "Z",
                        "-03:30"))));
  }

  OffsetDateTime offset() {
    return zoned().toOffsetDateTime();
  }

  Pay pay() {
    return switch (random.nextInt(4)) {
      case 0 -> new Card("4000-" + random.nextInt(), zoned());
      case 1 -> new Sepa(text(), maybePay());
      case 2 -> oneOf(List.of(Cash.values()));
      default -> new Free();
    };
  }

  Optional<Pay> maybePay() {
    return random.nextBoolean() ? Optional.of(pay()) : Optional.empty();
  }

  Box<Pay> box() {
    return new Box<>(pay(), some(this::pay));
  }

  Order order() {
    return new Order(
        new UUID(random.nextLong(), random.nextLong()),
        random.nextLong(),
        oneOf(
            List.of(
                random.nextGaussian(),
                Double.MIN_VALUE,
                Double.MAX_VALUE,
                Double.NaN,
                Double.NEGATIVE_INFINITY)),
        BigDecimal.valueOf(random.nextLong() / 100 * 100, random.nextInt(-3, 25)),
        zoned().toInstant(),
        zoned().toLocalDateTime(),
        Duration.ofNanos(random.nextLong()),
        Set.copyOf(some(random::nextInt)),
        box());
  }
}
