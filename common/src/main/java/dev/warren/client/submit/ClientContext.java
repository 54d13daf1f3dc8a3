package dev.warren.client.submit;

import dev.warren.rabbit.Broker;
import dev.warren.rabbit.event.SentEvents;

/** The services of a client that has a broker. Thread-safe. */
public interface ClientContext extends PoolContext {
  Broker broker();

  UnservedQueues unserved();

  /** Returns what reports sent tasks to monitors. */
  SentEvents events();

  /** Returns whether a reply queue is declared, so that replies reach it. */
  boolean isReplyQueueDeclared(String queue);
}
