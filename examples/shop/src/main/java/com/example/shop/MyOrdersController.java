package com.example.shop;

import dev.warren.Page;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskStatus;
import dev.warren.WarrenException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.Principal;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * The data of the page "my orders". The shop has no table of tasks: a label names their customer.
 */
@RestController
@NullMarked
class MyOrdersController {
  private final StoredTasks tasks;

  MyOrdersController(StoredTasks tasks) {
    this.tasks = tasks;
  }

  @GetMapping("/my/orders")
  Page<TaskStatus<?>> orders(
      Principal customer, @RequestParam(required = false) @Nullable String after) {
    return tasks.search(
        TaskQuery.label("customer", customer.getName())
            .task(Fulfilment.FULFIL)
            .limit(20)
            .after(after));
  }

  /** An event for each change of a delivery. */
  @GetMapping("/my/orders/{id}/events")
  SseEmitter events(Principal customer, @PathVariable UUID id) {
    TaskId<String> delivery = TaskId.of(id.toString(), Fulfilment.FULFIL);
    SseEmitter emitter =
        new SseEmitter(Duration.ofMinutes(10).toMillis()); // a browser then connects again
    try {
      if (tasks
          .find(delivery)
          .filter(task -> customer.getName().equals(task.labels().get("customer")))
          .isEmpty()) {
        throw new ResponseStatusException(HttpStatus.NOT_FOUND);
      }
    } catch (WarrenException outage) {
      emitter.complete(); // after an error status, a browser would give up for good
      return emitter;
    }
    CompletableFuture<?> watch = tasks.watch(delivery, status -> send(emitter, status));
    var _ = watch.whenComplete((last, failure) -> emitter.complete());
    emitter.onTimeout(emitter::complete);
    emitter.onCompletion(() -> watch.cancel(false));
    return emitter;
  }

  private static void send(SseEmitter emitter, TaskStatus<?> status) {
    try {
      emitter.send(status);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // the browser has left, and the watch ends
    }
  }
}
