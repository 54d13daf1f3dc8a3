package dev.warren.producer.web;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The body of a request, read as a stream. It limits the size and the time. Not thread-safe.
 *
 * <p>Only the time that the client takes counts, not that of the database. A client has {@link
 * #TIMEOUT}, and a second more for each {@value #BYTES_A_SECOND} bytes that have arrived.
 */
public final class LimitedBody extends InputStream {

  static final Duration TIMEOUT = Duration.ofSeconds(30);
  static final int BYTES_A_SECOND = 32 * 1024;

  /**
   * The largest body.
   *
   * @param advice names the setting, and says what to do with a larger body
   */
  public record Limit(long maxBytes, String advice) {
    /** Throws the problem {@code payload-too-large} if a body has too many bytes. */
    public void require(long bytes) {
      if (bytes > maxBytes) {
        throw new ProblemException(
                Problem.PAYLOAD_TOO_LARGE,
                "the body has more than %d bytes %s".formatted(maxBytes, advice))
            .with("maxBytes", maxBytes)
            .closingConnection();
      }
    }
  }

  private final InputStream in;
  private final Limit limit;
  private final LongSupplier nanoTime;
  private long bytes;
  private long waited;

  /**
   * @param nanoTime as {@link System#nanoTime}
   */
  public LimitedBody(InputStream in, Limit limit, LongSupplier nanoTime) {
    this.in = in;
    this.limit = limit;
    this.nanoTime = nanoTime;
  }

  /**
   * @throws ProblemException {@code request-timeout}, {@code payload-too-large}, or {@code
   *     bad-request} if the connection breaks
   */
  @Override
  public int read(byte[] to, int from, int length) {
    int read = waitFor(to, from, length);
    if (read > 0) {
      bytes += read;
      limit.require(bytes);
    }
    return read;
  }

  @Override
  public int read() {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  private int waitFor(byte[] to, int from, int length) {
    long began = nanoTime.getAsLong();
    try {
      int read = in.read(to, from, length);
      waited += nanoTime.getAsLong() - began;
      if (waited > TIMEOUT.plusSeconds(bytes / BYTES_A_SECOND).toNanos()) {
        throw late();
      }
      return read;
    } catch (SocketTimeoutException e) {
      throw late();
    } catch (IOException e) {
      throw new ProblemException(
              Problem.BAD_REQUEST, "the body ends early, or has invalid HTTP framing")
          .closingConnection();
    }
  }

  private static ProblemException late() {
    return new ProblemException(
            Problem.REQUEST_TIMEOUT,
            "the body stopped, or comes with less than %d bytes a second".formatted(BYTES_A_SECOND))
        .closingConnection();
  }
}
