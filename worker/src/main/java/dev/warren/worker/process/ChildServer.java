package dev.warren.worker.process;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.concurrent.Threads;
import dev.warren.process.TaskPorts;
import dev.warren.queue.MemoryQueues;
import dev.warren.wire.WireFormat;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the children of this process call its tasks and open its queues. They connect to a socket in
 * a folder that only this user can open. Thread-safe.
 */
public final class ChildServer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ChildServer.class);

  private final ChildRunDirectory folder = new ChildRunDirectory();
  private final Path socket = folder.path().resolve("parent");
  private final ServerSocketChannel listener;
  private final Set<ChildSession> sessions = ConcurrentHashMap.newKeySet();

  private final ExecutorService threads =
      Executors.newCachedThreadPool(Threads.named("warren-child-link"));

  /**
   * @throws ConfigurationException if the socket cannot be opened
   */
  public ChildServer(TaskPorts tasks, Supplier<MemoryQueues> items, WireFormat wire) {
    try {
      listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
      listener.bind(UnixDomainSocketAddress.of(socket));
    } catch (IOException e) {
      folder.close();
      throw new ConfigurationException(
          "child processes need a socket in %s, which cannot be opened: %s; set java.io.tmpdir to a short path"
              .formatted(folder.path(), e.getMessage()),
          e);
    }
    threads.execute(() -> accept(tasks, items, wire));
  }

  /** Returns the path of the socket. */
  public String socket() {
    return socket.toString();
  }

  /** Returns whether a child has a map whose items it has yet to submit or to see end. */
  public boolean hasOpenMaps() {
    return sessions.stream().anyMatch(ChildSession::hasOpenMaps);
  }

  private void accept(TaskPorts tasks, Supplier<MemoryQueues> items, WireFormat wire) {
    try {
      for (int number = 0; ; number++) {
        Frames frames = new Frames(listener.accept(), Integer.MAX_VALUE);
        Path credits = folder.path().resolve("credits-" + number);
        ChildSession session = new ChildSession(frames, credits, tasks, items.get(), wire, threads);
        sessions.add(session);
        threads.execute(() -> {
          try {
            session.run();
          } finally {
            sessions.remove(session);
          }
        });
      }
    } catch (IOException | RejectedExecutionException e) {
      if (listener.isOpen()) {
        log.error("Child processes can reach this process no more", e);
      }
    }
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException e) {
      log.debug("Failed to close {}", socket, e);
    }
    threads.shutdownNow();
    folder.close();
  }
}
