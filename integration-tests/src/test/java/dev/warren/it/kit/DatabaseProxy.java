package dev.warren.it.kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Stands before a test's database server on loopback, and breaks its connections. Thread-safe. */
public final class DatabaseProxy implements AutoCloseable {

  /** What happens to a connection at a statement. */
  public enum Fault {
    /** The server runs the statement, and the connection is closed in place of its answer. */
    LOST_ANSWER,
    /** The statement does not arrive, and the connection is silent from then on. */
    SILENCE
  }

  private record Trigger(Fault fault, List<String> texts) {}

  private final String serverUrl;
  private final int serverPort;
  private final ServerSocket listener;
  private final Set<Link> links = ConcurrentHashMap.newKeySet();
  private final AtomicReference<@Nullable Trigger> trigger = new AtomicReference<>();

  /** Listens on a free port, for the server of a JDBC URL. */
  public DatabaseProxy(String serverUrl) {
    this.serverUrl = serverUrl;
    this.serverPort = URI.create(serverUrl.substring("jdbc:".length())).getPort();
    try {
      this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofPlatform().daemon().name("database-proxy").start(this::accept);
  }

  /** Returns the URL that leads through this proxy. */
  public String url() {
    return serverUrl.replace(":" + serverPort + "/", ":" + listener.getLocalPort() + "/");
  }

  /**
   * Breaks the first connection that sends these texts in their order, at the last one. They are in
   * lower case. PostgreSQL's driver needs {@code prepareThreshold=0} to send each statement's text.
   */
  public void breakAt(Fault fault, String... texts) {
    trigger.set(new Trigger(fault, List.of(texts)));
  }

  /** Returns whether the fault of {@link #breakAt} has happened. */
  public boolean hasBroken() {
    return trigger.get() == null;
  }

  /** Lets the open connections pass nothing more, not even their close. New ones work. */
  public void silenceOpenConnections() {
    links.forEach(link -> link.isSilent = true);
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        new Link(listener.accept()).start();
      } catch (IOException e) {
        // The proxy is closed.
      }
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    links.forEach(Link::close);
  }

  private final class Link {
    private final Socket client;
    private final Socket server = new Socket();
    private volatile boolean isSilent;
    private volatile boolean losesAnswer;

    // Only the thread that reads from the client uses these.
    private @Nullable Trigger followed;
    private int matched;

    Link(Socket client) {
      this.client = client;
    }

    void start() {
      links.add(this);
      try {
        server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort));
        Thread.ofPlatform().daemon().name("database-proxy").start(() -> pump(client, server, true));
        Thread.ofPlatform()
            .daemon()
            .name("database-proxy")
            .start(() -> pump(server, client, false));
      } catch (IOException serverIsDown) {
        close();
      }
    }

    private void pump(Socket from, Socket to, boolean isFromClient) {
      byte[] bytes = new byte[65_536];
      try {
        to.setTcpNoDelay(true);
        for (int length; (length = from.getInputStream().read(bytes)) >= 0; ) {
          if (isFromClient) {
            inspect(bytes, length);
          } else if (losesAnswer) {
            break;
          }
          if (!isSilent) {
            to.getOutputStream().write(bytes, 0, length);
          }
        }
      } catch (IOException e) {
        // One side has closed its socket.
      }
      if (!isSilent) {
        close();
      }
    }

    private void inspect(byte[] bytes, int length) {
      Trigger armed = trigger.get();
      if (armed == null || isSilent) {
        return;
      }
      matched = armed.equals(followed) ? matched : 0;
      followed = armed;
      String text =
          new String(bytes, 0, length, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
      if (text.contains(armed.texts().get(matched)) && ++matched == armed.texts().size()) {
        matched = 0;
        if (trigger.compareAndSet(armed, null)) {
          isSilent = armed.fault() == Fault.SILENCE;
          losesAnswer = armed.fault() == Fault.LOST_ANSWER;
        }
      }
    }

    void close() {
      links.remove(this);
      try (client;
          server) {
        isSilent = true;
      } catch (IOException e) {
        // It is closed already.
      }
    }
  }
}
