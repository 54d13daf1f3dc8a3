package com.example.shop;

import dev.warren.worker.Schedule;
import dev.warren.worker.Task;
import jakarta.persistence.EntityManager;
import org.springframework.stereotype.Component;

/** The shop's tasks. */
@Component
class Billing implements Bills {

  private static final long CENTS_PER_ITEM = 450;

  private final EntityManager database;

  Billing(EntityManager database) {
    this.database = database;
  }

  /** Writes one invoice, even if the task is delivered twice. */
  @Override
  @Task(once = true, maxRetries = 5)
  public Receipt bill(long purchaseId) {
    Invoice invoice = new Invoice();
    invoice.purchaseId = purchaseId;
    invoice.cents = database.find(Purchase.class, purchaseId).quantity * CENTS_PER_ITEM;
    database.persist(invoice);
    return new Receipt(invoice.id, invoice.cents);
  }

  /** The console shows the result of each run. */
  @Task("shop.revenue")
  @Schedule(id = "revenue", every = "${shop.revenue-every:1m}")
  public long revenue() {
    return database
        .createQuery("select coalesce(sum(i.cents), 0) from Invoice i", Long.class)
        .getSingleResult();
  }
}
