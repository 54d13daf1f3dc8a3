package dev.warren.rabbit.inprocess;

import com.rabbitmq.client.Consumer;

/** A consumer of a queue. The broker's lock guards its fields. */
final class Subscription {
  final InProcessChannel channel;
  final MessageQueue queue;
  final String tag;
  final Consumer consumer;
  final boolean isAutoAck;

  /** The most messages that it may hold; 0 for no limit. */
  private final int prefetch;

  boolean isExclusive;
  int held;

  /** In a stream, the place of its next message. */
  long offset;

  Subscription(
      InProcessChannel channel,
      MessageQueue queue,
      String tag,
      Consumer consumer,
      boolean isAutoAck,
      int prefetch) {
    this.channel = channel;
    this.queue = queue;
    this.tag = tag;
    this.consumer = consumer;
    this.isAutoAck = isAutoAck;
    this.prefetch = prefetch;
  }

  boolean hasRoom() {
    return prefetch == 0 || held < prefetch;
  }
}
