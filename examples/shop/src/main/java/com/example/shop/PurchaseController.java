package com.example.shop;

import static com.example.shop.Bills.BILLS;
import static com.example.shop.Supplier.SUPPLIER;

import com.example.shop.Bills.Receipt;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.http.HttpStatus;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
class PurchaseController {
  private static final int IN_STOCK = 100;

  record Wish(String item, int quantity) {}

  record Placed(long purchase) {}

  private final EntityManager database;
  private final StoredTasks tasks;
  private final ApplicationEventPublisher events;

  PurchaseController(EntityManager database, StoredTasks tasks, ApplicationEventPublisher events) {
    this.events = events;
    this.database = database;
    this.tasks = tasks;
  }

  /** The purchase and its tasks commit together, or none does. */
  @PostMapping("/purchases")
  @Transactional
  Placed place(@RequestBody Wish wish) {
    if (wish.item() == null || !wish.item().matches("\\P{Cntrl}{1,100}") || wish.quantity() < 1) {
      throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "name an item and a quantity");
    }
    Purchase purchase = new Purchase();
    purchase.item = wish.item();
    purchase.quantity = wish.quantity();
    purchase.customer = customer();
    database.persist(purchase);
    events.publishEvent(new PurchasePlaced(purchase.id, purchase.customer));
    TaskId<Receipt> billing =
        tasks.enqueue(BILLS.call(bills -> bills.bill(purchase.id)).label("item", wish.item()));
    purchase.billing = billing.toString();
    if (wish.quantity() > IN_STOCK) {
      throw new ResponseStatusException(HttpStatus.CONFLICT, "out of stock");
    }
    // A rush on one item becomes one report.
    tasks.enqueue(
        SUPPLIER
            .run(supplier -> supplier.report(wish.item()))
            .debounce(wish.item(), Duration.ofSeconds(5), Duration.ofMinutes(1))
            .limits("supplier"));
    return new Placed(purchase.id);
  }

  private static String customer() {
    Authentication user = SecurityContextHolder.getContext().getAuthentication();
    return user == null || user instanceof AnonymousAuthenticationToken ? null : user.getName();
  }

  /** Any instance can answer, also after a restart. */
  @GetMapping("/purchases/{id}/receipt")
  Receipt receipt(@PathVariable long id) throws InterruptedException, TimeoutException {
    Purchase purchase = database.find(Purchase.class, id);
    if (purchase == null) {
      throw new ResponseStatusException(HttpStatus.NOT_FOUND);
    }
    TaskId<Receipt> billing =
        TaskId.of(purchase.billing, BILLS.call(bills -> bills.bill(id)).task());
    return tasks.result(billing).get(Duration.ofSeconds(30));
  }
}
