package com.example.shop;

import dev.warren.worker.Task;
import jakarta.persistence.EntityManager;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/** Reports sales to the supplier, whose service takes only so many calls from all instances. */
@Component
class SupplierReports implements Supplier {

  /** Stands in for the supplier's service. */
  final Map<String, Long> reported = new ConcurrentHashMap<>();

  private final EntityManager database;

  SupplierReports(EntityManager database) {
    this.database = database;
  }

  @Override
  @Task(maxRetries = 5)
  public void report(String item) {
    long sold =
        database
            .createQuery(
                "select coalesce(sum(p.quantity), 0) from Purchase p where p.item = :item",
                Long.class)
            .setParameter("item", item)
            .getSingleResult();
    reported.put(item, sold);
  }
}
