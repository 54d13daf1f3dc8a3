package com.example.shop;

import dev.warren.Calls;
import dev.warren.TaskApi;
import dev.warren.TaskName;

/** What callers of the shop's tasks know of them. */
@TaskApi
interface Bills {

  Calls<Bills> BILLS = Calls.of(Bills.class);

  record Receipt(long invoice, long cents) {}

  /** Writes the invoice of a purchase. */
  @TaskName("shop.bill")
  Receipt bill(long purchaseId);
}
