package dev.warren.client.submit;

import dev.warren.event.SentEvents;
import dev.warren.rabbit.Broker;

/** The services of a client that has a broker. Thread-safe. */
public interface ClientContext extends PoolContext {
  Broker broker();

  @Override
  SentEvents events();

  /** Returns whether a reply queue is declared, so that replies reach it. */
  boolean isReplyQueueDeclared(String queue);
}
