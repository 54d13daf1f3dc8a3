package com.example.shop;

import dev.warren.Calls;
import dev.warren.TaskApi;
import dev.warren.TaskName;

/** The shop's tasks that talk to its supplier. */
@TaskApi
interface Supplier {

  Calls<Supplier> SUPPLIER = Calls.of(Supplier.class);

  /** Tells the supplier how many of an item were sold so far. */
  @TaskName("shop.report")
  void report(String item);
}
