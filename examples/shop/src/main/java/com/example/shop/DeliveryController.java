package com.example.shop;

import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.WarrenException.TaskRefusedException;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
class DeliveryController {
  record Ordered(String task) {}

  private final EntityManager database;
  private final StoredTasks tasks;

  DeliveryController(EntityManager database, StoredTasks tasks) {
    this.database = database;
    this.tasks = tasks;
  }

  /** Orders the delivery of a purchase, once. */
  @PostMapping("/purchases/{id}/delivery")
  @Transactional
  Ordered order(@PathVariable long id) {
    Purchase purchase = database.find(Purchase.class, id, LockModeType.PESSIMISTIC_WRITE);
    if (purchase == null) {
      throw new ResponseStatusException(HttpStatus.NOT_FOUND);
    }
    if (purchase.delivery == null) {
      TaskCall<String> call = Fulfilment.FULFIL.with(id).label("purchase", String.valueOf(id));
      purchase.delivery =
          tasks
              .enqueue(purchase.customer == null ? call : call.label("customer", purchase.customer))
              .toString();
    }
    return new Ordered(purchase.delivery);
  }

  @PostMapping("/purchases/{id}/payment")
  void pay(@PathVariable long id, @RequestBody Fulfilment.Payment payment) {
    Purchase purchase = database.find(Purchase.class, id);
    if (purchase == null || purchase.delivery == null) {
      throw new ResponseStatusException(HttpStatus.NOT_FOUND);
    }
    try {
      tasks.signal(TaskId.of(purchase.delivery), Fulfilment.PAID, payment);
    } catch (TaskRefusedException e) {
      throw new ResponseStatusException(HttpStatus.CONFLICT, "the delivery is over", e);
    }
  }
}
