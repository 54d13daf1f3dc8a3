package dev.warren.client.submit;

import dev.warren.WarrenException.PoolClosedException;
import dev.warren.client.result.CallbackRunner;
import dev.warren.client.result.PendingResults;
import dev.warren.client.result.ResultReader;
import dev.warren.client.result.Revoker;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.event.SentEvents;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import java.util.concurrent.ScheduledExecutorService;

/** The services of one client that all of its pools share. Thread-safe. */
public interface ClientContext {

  Broker broker();

  WireFormat wire();

  /** Returns the handles that wait for a reply. */
  PendingResults pending();

  CallbackRunner callbacks();

  ResultReader results();

  Revoker revoker();

  Interceptors interceptors();

  Acceptances acceptances();

  InputFeeders feeders();

  UnservedQueues unserved();

  /** Returns whether this client is a bean of a Spring application. */
  boolean belongsToSpring();

  /** Returns what records the tasks that are sent. */
  WarrenTelemetry telemetry();

  /** Returns what reports sent tasks to monitors. */
  SentEvents events();

  /** Returns the timer of retries; its jobs must not block. */
  ScheduledExecutorService timer();

  /** Returns whether a reply queue is declared, so that replies reach it. */
  boolean isReplyQueueDeclared(String queue);

  /**
   * Does nothing while the client is open.
   *
   * @throws PoolClosedException if the client is closed
   */
  void requireOpen();
}
