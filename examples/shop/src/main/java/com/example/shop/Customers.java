package com.example.shop;

import dev.warren.Cron;
import dev.warren.Schedules;
import dev.warren.TaskRef;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import jakarta.persistence.EntityManager;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

/** Keeps customers informed. */
@Component
@NullMarked
class Customers {
  private static final TaskRef<Long> DIGEST = TaskRef.of("shop.digest", Long.class);
  private static final Cron MORNINGS =
      Cron.of("0 7 * * *", ZoneOffset.UTC).jitter(Duration.ofMinutes(10));

  private final EntityManager database;
  private final Schedules schedules;

  Customers(EntityManager database, Schedules schedules) {
    this.database = database;
    this.schedules = schedules;
  }

  /** A stored task for each purchase that commits. It gives the customer a daily digest. */
  @Stored("shop.welcome")
  @Task(maxRetries = 5)
  @TransactionalEventListener(condition = "#event.customer != null")
  void on(PurchasePlaced event) {
    String customer = Objects.requireNonNull(event.customer());
    String id = "digest-" + UUID.nameUUIDFromBytes(customer.getBytes(StandardCharsets.UTF_8));
    schedules.put(id, MORNINGS, DIGEST.with(customer).label("customer", customer));
  }

  /** Counts the purchases that wait for their payment. A real shop would send a mail. */
  @Task("shop.digest")
  public long digest(String customer) {
    return database
        .createQuery(
            "select count(p) from Purchase p where p.customer = :customer and p.status = 'reserved'",
            Long.class)
        .setParameter("customer", customer)
        .getSingleResult();
  }
}
