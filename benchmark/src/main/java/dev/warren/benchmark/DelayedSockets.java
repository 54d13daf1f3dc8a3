package dev.warren.benchmark;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import javax.net.SocketFactory;

/**
 * Makes sockets for PostgreSQL's driver that can add a millisecond to each round trip. Unlike a
 * proxy, they cost nothing while the delay is off, so one warm JVM is measured with and without it.
 *
 * <p>The switch is one byte of a file that all processes map. This class uses only the JDK, because
 * the producer loads it from its boot class path.
 */
public final class DelayedSockets extends SocketFactory {
  private static final long DELAY_NANOS = 1_000_000;

  private final ByteBuffer isOn;

  /** Is called by the driver, with the path of the switch. */
  public DelayedSockets(String file) throws IOException {
    isOn = map(Path.of(file));
  }

  private static ByteBuffer map(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      return channel.map(FileChannel.MapMode.READ_WRITE, 0, 1);
    }
  }

  /** Turns the delay on or off, for all processes that have this switch. */
  static void turn(Path file, boolean on) throws IOException {
    map(file).put(0, (byte) (on ? 1 : 0));
  }

  /** Returns a JDBC URL whose connections follow this switch. */
  static String url(String plain, Path file) {
    return "%s%ssocketFactory=%s&socketFactoryArg=%s"
        .formatted(
            plain,
            plain.contains("?") ? "&" : "?",
            DelayedSockets.class.getName(),
            URLEncoder.encode(file.toString(), StandardCharsets.UTF_8));
  }

  /** Copies this class to a folder, and returns the JVM option that lets any program load it. */
  static String export(Path folder) throws IOException {
    for (Class<?> member : DelayedSockets.class.getNestMembers()) {
      String name = member.getName().replace('.', '/') + ".class";
      Path copy = folder.resolve(name);
      if (!Files.exists(copy)) {
        Files.createDirectories(copy.getParent());
        try (InputStream code = Objects.requireNonNull(member.getResourceAsStream("/" + name))) {
          Files.copy(code, copy);
        }
      }
    }
    return "-Xbootclasspath/a:" + folder;
  }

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
  private final class Delayed extends FilterOutputStream {
    private boolean isInRequest;

    Delayed(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (isOn.get(0) != 0 && !isInRequest) {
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
