package com.example.shop;

import dev.warren.Signal;
import dev.warren.TaskRef;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import jakarta.persistence.EntityManager;
import java.time.Duration;
import org.springframework.stereotype.Component;

/** Delivers a purchase once it is paid. That may take days, and any number of restarts. */
@Component
class Fulfilment {
  static final TaskRef<String> FULFIL = TaskRef.of("shop.fulfil", String.class);
  static final Signal<Payment> PAID = Signal.of("paid", Payment.class);
  private static final TaskRef<String> RELEASE = TaskRef.of("shop.release", String.class);

  record Payment(String reference) {}

  private final EntityManager database;

  Fulfilment(EntityManager database) {
    this.database = database;
  }

  @Durable("shop.fulfil")
  public String fulfil(long purchase, TaskContext c) {
    c.undoWith("release", RELEASE.with(purchase));
    c.stepOnce("reserve", String.class, () -> mark(purchase, "reserved"));
    c.progress(1, 3);
    Payment payment =
        c.awaitSignal("payment", PAID, Duration.ofDays(3))
            .orElseThrow(() -> new DoNotRetry("not paid within three days"));
    c.progress(2, 3);
    c.stepOnce("ship", String.class, () -> mark(purchase, "shipped"));
    return payment.reference();
  }

  @Task(value = "shop.release", once = true, maxRetries = 5)
  public String release(long purchase) {
    return mark(purchase, "released");
  }

  private String mark(long purchase, String status) {
    database.find(Purchase.class, purchase).status = status;
    return status;
  }
}
