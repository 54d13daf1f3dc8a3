package dev.warren.producer.web;

import dev.warren.engine.ProducerProperties;
import java.util.concurrent.Semaphore;
import org.springframework.stereotype.Component;

/**
 * Limits the memory of posted bodies, from the first byte until the broker has answered. So neither
 * a slow broker nor slow clients can fill the heap. Thread-safe; never blocks.
 */
@Component
public final class InflightBytes {

  private final Semaphore free;
  private final int all;

  InflightBytes(ProducerProperties properties) {
    this.all = Math.toIntExact(properties.maxInflightBytes().toBytes());
    this.free = new Semaphore(all);
  }

  /** Opens an empty share for one request, which must close it. */
  public Share open() {
    return new Share();
  }

  /** How many bytes are free. */
  int free() {
    return free.availablePermits();
  }

  /** The bytes of one request. */
  public final class Share implements AutoCloseable {

    private int taken; // guarded by this: grown by the request's thread, closed by the broker's

    /**
     * Reserves more bytes.
     *
     * @throws ProblemException {@code overloaded} if too few are free
     */
    synchronized void grow(int bytes) {
      if (!free.tryAcquire(bytes)) {
        throw new ProblemException(
                Problem.OVERLOADED,
                "posted tasks with %d bytes are in progress (warren.producer.max-inflight-bytes)"
                    .formatted(all - free.availablePermits()))
            .closingConnection();
      }
      taken += bytes;
    }

    /** Frees all bytes. Idempotent. */
    @Override
    public synchronized void close() {
      free.release(taken);
      taken = 0;
    }
  }
}
