package dev.warren.autoconfigure;

import dev.warren.StoredTasks;

/** The outbox of a Spring application. The module warren-jdbc provides this bean. */
@FunctionalInterface
public interface TransactionOutbox {
  /** Stored tasks that enqueue in the calling thread's transaction, and know what waits there. */
  StoredTasks tasks();
}
