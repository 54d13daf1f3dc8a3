package dev.warren.engine.embed;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreOwnerTest {

  @ParameterizedTest
  @CsvSource({
    "shop, com.moved, public, true",
    "'', com.shop, public, true",
    "shop, com.shop, '', true",
    "clinic, com.shop, public, false",
    "'', com.clinic, public, false",
    "shop, com.shop, staging, false"
  })
  void anApplicationIsKnownByItsNameOrElseItsPackageAndByItsOwnSchema(
      String name, String basePackage, String schema, boolean isSame) {
    StoreOwner shop = new StoreOwner("shop", "com.shop", "public");

    assertThat(new StoreOwner(name, basePackage, schema).mayBe(shop)).isEqualTo(isSame);
  }
}
