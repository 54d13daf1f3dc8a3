package com.example.shop;

import static com.example.shop.Bills.BILLS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import dev.warren.StoredTasks;
import dev.warren.WarrenException;
import dev.warren.test.CrashAtEveryStep;
import dev.warren.test.RunTwice;
import dev.warren.test.WarrenProbe;
import dev.warren.test.WarrenTest;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.web.servlet.MvcResult;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;

@WarrenTest
@TestPropertySource(
    properties = {"spring.datasource.url=jdbc:h2:mem:shop", "shop.revenue-every=1d"})
@Tag("slow")
class PurchasesTest {

  @Autowired private PurchaseController shop;
  @Autowired private SupplierReports supplier;
  @Autowired private DeliveryController deliveries;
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

  @Test
  void aRushOnAnItemIsOneReportAndTheSupplierGetsSixAMinute(WarrenProbe warren) {
    for (String item : List.of("mate", "mate", "mate", "cocoa")) {
      shop.place(new PurchaseController.Wish(item, 2));
      warren.advance(Duration.ofSeconds(1));
    }
    assertThat(supplier.reported).isEmpty();

    warren.advance(Duration.ofSeconds(12));
    assertThat(supplier.reported).isEqualTo(Map.of("mate", 6L));

    warren.advance(Duration.ofSeconds(1));
    assertThat(supplier.reported).isEqualTo(Map.of("mate", 6L, "cocoa", 2L));
  }

  private long delivered() {
    long purchase = shop.place(new PurchaseController.Wish("tea", 1)).purchase();
    deliveries.order(purchase);
    return purchase;
  }

  private String status(long purchase) {
    return database.queryForObject(
        "select status from purchase where id = ?", String.class, purchase);
  }

  @CrashAtEveryStep
  void aPurchaseIsShippedWhenItIsPaid(WarrenProbe warren) {
    long purchase = delivered();
    warren.advance(Duration.ofMinutes(5));
    assertThat(status(purchase)).isEqualTo("reserved");

    deliveries.pay(purchase, new Fulfilment.Payment("card-7"));
    warren.drain();

    assertThat(status(purchase)).isEqualTo("shipped");
  }

  @Test
  void aDeliveryThatMeetsABugIsHeldAndShippedAfterTheFix(WarrenProbe warren) {
    long purchase = delivered();
    warren.drain();
    database.execute(
        "alter table purchase add constraint typo check (status <> 'shipped' or id <> %d)"
            .formatted(purchase));

    deliveries.pay(purchase, new Fulfilment.Payment("card-7"));
    warren.advance(Duration.ofDays(7));
    assertThat(warren.tasks("held:true")).hasSize(1);
    assertThat(status(purchase)).isEqualTo("reserved");

    database.execute("alter table purchase drop constraint typo");
    warren.resumeHeld();
    assertThat(status(purchase)).isEqualTo("shipped");
  }

  @Test
  void aPurchaseThatIsNotPaidInThreeDaysIsReleased(WarrenProbe warren) {
    long purchase = delivered();

    warren.advance(Duration.ofDays(3));

    assertThat(status(purchase)).isEqualTo("released");
  }

  @Test
  void aCustomerGetsOneDigestADayAndSeesOnlyTheirOwnOrders(
      WarrenProbe warren, @Autowired MyOrdersController my) {
    SecurityContextHolder.getContext()
        .setAuthentication(new TestingAuthenticationToken("Ann Lee", ""));
    try {
      delivered();
      delivered();
    } finally {
      SecurityContextHolder.clearContext();
    }
    delivered();

    warren.advance(Duration.ofDays(1));

    assertThat(my.orders(() -> "Ann Lee", null).items()).hasSize(2);
    assertThat(my.orders(() -> "Bob", null).items()).isEmpty();
    assertThat(warren.tasks("task:shop.digest"))
        .extracting(task -> task.result())
        .containsExactly(2);
  }

  @Test
  void inAnOutageTheEventsOfAnOrderEndWithoutAnErrorSoThatABrowserConnectsAgain() throws Exception {
    StoredTasks away =
        (StoredTasks)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {StoredTasks.class},
                (self, method, args) -> {
                  throw new WarrenException.EngineUnavailableException("the database is away");
                });

    MvcResult events =
        MockMvcBuilders.standaloneSetup(new MyOrdersController(away))
            .build()
            .perform(get("/my/orders/{id}/events", UUID.randomUUID()).principal(() -> "Bob"))
            .andReturn();

    assertThat(events.getAsyncResult(30_000)).isNull();
    assertThat(events.getResponse().getStatus()).isEqualTo(200);
    assertThat(events.getResponse().getContentType()).startsWith("text/event-stream");
  }
}
