package dev.warren.worker.process;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.logging.DefaultLogging;
import dev.warren.process.ProcessOrders;
import dev.warren.wire.codec.Causes;
import dev.warren.worker.chunk.ChunkLog;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;

/**
 * The main class of a child, which runs tasks one after the other: a {@link SpringChild} or a
 * {@link PlainChild}.
 *
 * <p>A child ends when its worker does.
 */
public final class ChildMain {

  /** The property that marks an application as a child. */
  public static final String ROLE = "warren.worker.role";

  /** The value of {@link #ROLE} in a child. */
  public static final String CHILD = "child";

  /** The property that names a folder which is deleted with the child. */
  public static final String FOLDER = "warren-child-folder";

  /** The prefix of the settings that are environment variables for a child's application. */
  public static final String VARIABLE = "warren-variable.";

  /** The file beside the socket through which a child shares its {@link ChunkLog}. */
  static final String CHUNK_LOG = "chunk-log";

  /** The file beside the socket through which a child gets large arguments. */
  static final String INBOX = "inbox";

  static final int INBOX_BYTES = 16 << 20;

  private ChildMain() {}

  /** Runs the child. Only the worker starts it, with the path of the socket. */
  public static void main(String[] args) throws IOException, InterruptedException {
    if (args.length != 1) {
      throw new ConfigurationException("this process is started by a Warren worker", null);
    }
    DefaultLogging.installIfAbsent(); // before the first class with a logger
    // Only the worker ends this process. A signal to the whole process group must not stop its
    // tasks.
    List.of("HUP", "INT", "TERM").forEach(name -> Signals.on(name, () -> {}));
    SocketChannel socket = SocketChannel.open(StandardProtocolFamily.UNIX);
    socket.connect(UnixDomainSocketAddress.of(args[0]));
    ByteBuffer inbox = SharedMemory.open(Path.of(args[0]).resolveSibling(INBOX));
    ParentConnection line =
        new ParentConnection(new Frames(socket, Integer.MAX_VALUE).readsFrom(inbox));
    ChunkLog chunks = ChunkLog.in(SharedMemory.open(Path.of(args[0]).resolveSibling(CHUNK_LOG)));
    ProcessOrders orders = line.orders();
    orders.setSystemProperties();
    try {
      if (PlainChild.isOrdered(orders)) {
        serve(line, chunks, PlainChild.tasks(orders));
      } else {
        SpringChild.run(
            orders, Path.of(args[0]).resolveSibling(""), tasks -> serve(line, chunks, tasks));
      }
    } catch (Throwable e) {
      line.refuse(cause(e));
      Runtime.getRuntime().halt(1);
    }
  }

  /** Runs tasks until the process ends. */
  private static void serve(ParentConnection line, ChunkLog chunks, ChildTasks tasks) {
    tasks.prepare(chunks);
    System.clearProperty(ProcessOrders.STARTING);
    line.ready();
    tasks.run(line, chunks);
  }

  /** The message of a configuration error, or else the innermost cause. */
  private static String cause(Throwable thrown) {
    for (Throwable cause : Causes.of(thrown)) {
      if (cause instanceof ConfigurationException) {
        return String.valueOf(cause.getMessage());
      }
    }
    return Causes.innermost(thrown).toString();
  }

  static Class<?> load(String name) {
    try {
      return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
    } catch (ClassNotFoundException e) {
      throw new ConfigurationException(
          name
              + " is not on the class path of a child; put its class into a folder or a jar on the class path or the module path",
          e);
    }
  }
}
