package dev.warren.it.kit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Ports on loopback that nobody listened on a moment ago. Each is given once, also if several JVMs
 * run tests: a JVM reserves a block of ports by listening on its first one. All are below the range
 * from which Linux takes the ports of outgoing connections.
 */
public final class FreePort {

  private static final int FIRST = 10_000;
  private static final int LAST = 20_000;
  private static final int BLOCK = 50;

  // guarded by the class
  private static final List<ServerSocket> RESERVED = new ArrayList<>();
  private static int next;

  private FreePort() {}

  /** One of them. */
  public static synchronized int next() {
    while (true) {
      if (next % BLOCK == 0) {
        next = reserveBlock() + 1;
      }
      try (ServerSocket probe = listen(next++)) {
        return probe.getLocalPort();
      } catch (IOException taken) {
        // by another program
      }
    }
  }

  private static int reserveBlock() {
    for (int first = FIRST; first < LAST; first += BLOCK) {
      try {
        RESERVED.add(listen(first));
        return first;
      } catch (IOException taken) {
        // by this JVM or another one
      }
    }
    throw new IllegalStateException("no ports are left between " + FIRST + " and " + LAST);
  }

  private static ServerSocket listen(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }
}
