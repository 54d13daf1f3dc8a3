package dev.warren.it.kit;

import com.rabbitmq.client.AMQP;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stands before a real broker and changes the frames that pass. So the broker behaves as a version
 * or a node does that the tests cannot start.
 */
public final class AmqpProxy implements AutoCloseable {

  /** The methods of AMQP 0-9-1 that tests look for. */
  public enum Method {
    CONNECTION_START(10, 10),
    CONNECTION_CLOSE(10, 50),
    CHANNEL_OPEN(20, 10),
    CHANNEL_FLOW_OK(20, 21),
    CHANNEL_CLOSE(20, 40),
    QUEUE_DECLARE(50, 10),
    QUEUE_DELETE(50, 40),
    BASIC_CONSUME(60, 20),
    BASIC_CANCEL(60, 30),
    BASIC_PUBLISH(60, 40),
    BASIC_DELIVER(60, 60),
    BASIC_ACK(60, 80);

    private final int code;

    Method(int classId, int methodId) {
      this.code = classId << 16 | methodId;
    }
  }

  /** One frame; the payload of a method begins with four bytes that name it. */
  public static final class Frame {

    private static final int METHOD = 1;

    private final int type;
    private final int channel;
    private final byte[] payload;

    private Frame(int type, int channel, byte[] payload) {
      this.type = type;
      this.channel = channel;
      this.payload = payload;
    }

    /** Returns the frame with which a node that stops closes a connection. */
    public static Frame connectionForced() {
      ByteBuffer close = ByteBuffer.allocate(11).putInt(Method.CONNECTION_CLOSE.code);
      return new Frame(METHOD, 0, close.putShort((short) AMQP.CONNECTION_FORCED).array());
    }

    public boolean is(Method method) {
      return type == METHOD && ByteBuffer.wrap(payload).getInt() == method.code;
    }

    /** The payload, a character for each byte. */
    public String text() {
      return new String(payload, StandardCharsets.ISO_8859_1);
    }

    /** This frame with another payload, as {@link #text} gives it. */
    public Frame with(String text) {
      return new Frame(type, channel, text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** The short string that begins at a position of the payload. */
    public String shortString(int at) {
      return new String(payload, at + 1, payload[at] & 0xff, StandardCharsets.UTF_8);
    }

    /** For a {@code basic.deliver}: the frame with which the broker cancels its consumer. */
    public Frame cancellation() {
      byte[] tag = shortString(4).getBytes(StandardCharsets.UTF_8);
      ByteBuffer cancel = ByteBuffer.allocate(tag.length + 6).putInt(Method.BASIC_CANCEL.code);
      cancel.put((byte) tag.length).put(tag).put((byte) 1);
      return new Frame(METHOD, channel, cancel.array());
    }
  }

  /** One direction of a connection. */
  public static final class Pipe {

    private final OutputStream out;

    private Pipe(OutputStream out) {
      this.out = out;
    }

    public synchronized void send(Frame frame) throws IOException {
      ByteBuffer bytes = ByteBuffer.allocate(frame.payload.length + 8);
      bytes.put((byte) frame.type).putShort((short) frame.channel).putInt(frame.payload.length);
      out.write(bytes.put(frame.payload).put((byte) 0xCE).array());
    }
  }

  /** Sends a frame on, or another one, or none. */
  public interface Filter {
    void pass(Frame frame, Pipe onward) throws IOException, InterruptedException;
  }

  /** Sends every frame on. */
  public static final Filter UNCHANGED = (frame, onward) -> onward.send(frame);

  private static final int PROTOCOL_HEADER = 8;

  private final ServerSocket server;
  private final int brokerPort;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile Filter toBroker = UNCHANGED;
  private volatile Filter toClient = UNCHANGED;

  /** Listens on loopback. */
  public AmqpProxy(TestBroker broker) {
    this.brokerPort = broker.port();
    try {
      this.server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    beside(this::accept);
  }

  /** A filter that replaces each frame, or drops it for null. */
  public static Filter changing(Function<Frame, @Nullable Frame> change) {
    return (frame, onward) -> {
      Frame changed = change.apply(frame);
      if (changed != null) {
        onward.send(changed);
      }
    };
  }

  public AmqpProxy toBroker(Filter filter) {
    toBroker = filter;
    return this;
  }

  public AmqpProxy toClient(Filter filter) {
    toClient = filter;
    return this;
  }

  /** An address of the broker, through this proxy. */
  public String before(String uri) {
    return uri.replace("127.0.0.1:" + brokerPort, "127.0.0.1:" + server.getLocalPort());
  }

  /** The connections that are open. */
  public int connections() {
    return sockets.size();
  }

  private void accept() throws IOException {
    while (!server.isClosed()) {
      Socket client = server.accept();
      Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort);
      sockets.add(client);
      if (server.isClosed()) { // a socket that is being closed still accepts a connection
        client.close();
      }
      beside(() -> pump(client, broker, true));
      beside(() -> pump(broker, client, false));
    }
  }

  private void pump(Socket from, Socket to, boolean isFromClient)
      throws IOException, InterruptedException {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(new BufferedInputStream(from.getInputStream()));
      Pipe onward = new Pipe(to.getOutputStream());
      if (isFromClient) {
        to.getOutputStream().write(in.readNBytes(PROTOCOL_HEADER));
      }
      while (!from.isClosed()) {
        Frame frame =
            new Frame(in.readUnsignedByte(), in.readUnsignedShort(), in.readNBytes(in.readInt()));
        in.skipNBytes(1);
        (isFromClient ? toBroker : toClient).pass(frame, onward);
      }
    } finally {
      sockets.remove(from);
    }
  }

  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  private static void beside(Work work) {
    Thread thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException | InterruptedException e) {
                // One side has closed its socket.
              }
            },
            "amqp-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    server.close();
    disconnect();
  }

  /** Closes all connections, also new ones, until the next {@link #toBroker}. */
  public void refuseAll() throws IOException {
    toBroker((frame, onward) -> {
      throw new IOException("the broker is down");
    });
    disconnect();
  }

  /** Closes the connections that are open, and none that a client opens in their place. */
  public void disconnect() throws IOException {
    for (Socket socket : Set.copyOf(sockets)) {
      socket.close();
    }
  }
}
