package dev.warren.benchmark;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.locks.LockSupport;
import javax.net.SocketFactory;

/**
 * Makes sockets for PostgreSQL's driver that can add a millisecond to each round trip. Unlike a
 * proxy, they cost nothing while the delay is off, so one warm JVM is measured with and without it.
 */
public final class DelayedSockets extends SocketFactory {
  private static final long DELAY_NANOS = 1_000_000;

  /** Written between rounds. */
  static volatile boolean isOn;

  @Override
  public Socket createSocket() {
    return new Socket() {
      @Override
      public OutputStream getOutputStream() throws IOException {
        return new Delayed(super.getOutputStream());
      }
    };
  }

  @Override
  public Socket createSocket(String host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }

  /** Delays the first write of a request. The driver ends each request with a flush. */
  private static final class Delayed extends FilterOutputStream {
    private boolean isInRequest;

    Delayed(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (isOn && !isInRequest) {
        long due = System.nanoTime() + DELAY_NANOS;
        while (due - System.nanoTime() > 0) {
          LockSupport.parkNanos(due - System.nanoTime());
        }
      }
      isInRequest = true;
      out.write(bytes, offset, length);
    }

    @Override
    public void flush() throws IOException {
      isInRequest = false;
      out.flush();
    }
  }
}
