package com.example.shop;

import static com.example.shop.Bills.BILLS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.test.RunTwice;
import dev.warren.test.WarrenProbe;
import dev.warren.test.WarrenTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.TestPropertySource;

@WarrenTest
@TestPropertySource(properties = "spring.datasource.url=jdbc:h2:mem:shop")
class PurchasesTest {

  @Autowired private PurchaseController shop;
  @Autowired private JdbcTemplate database;

  @RunTwice
  void aPurchaseGetsOneInvoice(WarrenProbe warren) throws Exception {
    long purchase = shop.place(new PurchaseController.Wish("tea", 2)).purchase();

    warren.assertEnqueued(BILLS.call(bills -> bills.bill(purchase))).drain();

    assertThat(
            database.queryForList(
                "select cents from invoice where purchase_id = ?", Long.class, purchase))
        .containsExactly(900L);
    assertThat(shop.receipt(purchase).cents()).isEqualTo(900);
  }

  @Test
  void aPurchaseThatIsRefusedIsNotBilled(WarrenProbe warren) {
    assertThatThrownBy(() -> shop.place(new PurchaseController.Wish("gold", 500)))
        .hasMessageContaining("out of stock");

    warren.assertNothingEnqueued();
  }
}
