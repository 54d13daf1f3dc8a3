package dev.warren.engine.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.warren.engine.accept.RequestFixture;
import dev.warren.wire.StrictJson;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class RequestBinderTest {

  private record Order(
      @NotNull(message = "is required") @Size(max = 3, message = "is too long")
          @Nullable String name,
      @Min(1) @ErrorDetail("must be a count") @Nullable Integer count,
      boolean urgent,
      @Nullable Address address,
      @Nullable List<JsonNode> items,
      @JsonSetter(nulls = Nulls.SKIP) @Nullable OffsetDateTime until,
      @ErrorDetail("must be a number") @Nullable BigDecimal price) {}

  private record Address(@Nullable String city, @Nullable JsonNode extra) {}

  private final FieldErrors errors = new FieldErrors();

  @Test
  void eachMemberBecomesItsComponent() {
    Order order =
        bind(
            "{'name':'a','count':2,'urgent':true,'address':{'city':'b'},"
                + "'until':'2030-01-01T00:00:00+01:00','price':1.50}");

    assertThat(errors()).isEmpty();
    assertThat(order)
        .isEqualTo(
            new Order(
                "a",
                2,
                true,
                new Address("b", null),
                null,
                OffsetDateTime.parse("2030-01-01T00:00:00+01:00"),
                new BigDecimal("1.50")));
  }

  @Test
  void missingAndWrongComponentsAreNullOrFalse() {
    assertThat(bind("{'name':'long','count':'1'}"))
        .isEqualTo(new Order(null, null, false, null, null, null, null));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          name    | 1                        | must be a string
          name    | 1.5                      | must be a string
          name    | true                     | must be a string
          name    | ['a']                    | must be a string
          name    | {}                       | must be a string
          name    | null                     | must be a string
          name    | 'long'                   | is too long
          count   | 0                        | must be a count
          count   | 1.5                      | must be a count
          count   | '1'                      | must be a count
          count   | ''                       | must be a count
          count   | 4294967297               | must be a count
          count   | null                     | must be a count
          price   | '1'                      | must be a number
          urgent  | 1                        | must be true or false
          urgent  | 'true'                   | must be true or false
          urgent  | ''                       | must be true or false
          urgent  | null                     | must be true or false
          address | null                     | must be an object
          items   | {}                       | must be an array
          until   | 1900000000               | must be a timestamp
          until   | {}                       | must be a timestamp
          until   | ' 2030-01-01T00:00:00Z'  | must be a timestamp
          until   | '2030-01-01T00:00:00'    | must be a timestamp
          """)
  void aWrongValueIsRefusedAndNeverCoerced(String member, String value, String detail) {
    bind("{%s'%s':%s}".formatted(member.equals("name") ? "" : "'name':'a',", member, value));

    assertThat(errors()).singleElement().asString().startsWith("/" + member + " " + detail);
  }

  @Test
  void nullIsLikeAMissingMemberIfTheComponentSkipsNulls() {
    assertThat(bind("{'name':'a','until':null}").until()).isNull();
    assertThat(errors()).isEmpty();
  }

  @Test
  void nodesArePassedThroughUnchanged() {
    JsonNode body = json("{'name':'a','items':[-0.0,1.50],'address':{'extra':null}}");

    Order order = RequestFixture.BINDER.bind(body, Order.class, errors);

    assertThat(order.items()).hasToString("[-0.0, 1.50]").first().isSameAs(body.at("/items/0"));
    assertThat(order.address()).isEqualTo(new Address(null, body.at("/address/extra")));
  }

  @Test
  void allErrorsAreCollectedInTheOrderOfTheComponents() {
    bind("{'items':1,'address':{'city':1,'zip':1},'count':0,'urgent':true,'x':1}");
    errors.add("/urgent", "breaks a later rule");

    assertThat(errors())
        .containsExactly(
            "/x is not known; known are address, count, items, name, price, until, urgent",
            "/name is required",
            "/count must be a count",
            "/urgent breaks a later rule",
            "/address/zip is not known; known are city, extra",
            "/address/city must be a string",
            "/items must be an array");
  }

  private Order bind(String body) {
    return RequestFixture.BINDER.bind(json(body), Order.class, errors);
  }

  private List<String> errors() {
    return errors.all().stream().map(error -> error.pointer() + " " + error.detail()).toList();
  }

  private static JsonNode json(String body) {
    return StrictJson.read(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }
}
