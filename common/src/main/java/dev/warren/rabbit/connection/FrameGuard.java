package dev.warren.rabbit.connection;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.impl.AMQConnection;
import com.rabbitmq.client.impl.AMQImpl;
import com.rabbitmq.client.impl.ConnectionParams;
import com.rabbitmq.client.impl.Frame;
import com.rabbitmq.client.impl.FrameHandler;
import com.rabbitmq.client.impl.FrameHandlerFactory;
import com.rabbitmq.client.impl.ValueReader;
import dev.warren.wire.WireFormat;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens connections that no message can close.
 *
 * <p>The broker forwards a message's properties without reading all of them. The AMQP client closes
 * the connection if it cannot read them, for instance if tables are nested more than 32 deep. The
 * broker then redelivers the same message, for ever. So this class replaces such headers before the
 * client sees them. The only header is then one that holds the original properties as bytes. The
 * message arrives without a task's name, and becomes a dead letter like any other message that is
 * no task. Its reply queue and correlation id stay, so that its sender receives an answer.
 *
 * <p>The guard is a proxy, because each version of Spring Boot chooses another version of the AMQP
 * client, and {@link FrameHandler} has other methods in each.
 */
public final class FrameGuard implements InvocationHandler {

  private static final Logger log = LoggerFactory.getLogger(FrameGuard.class);

  /** The position of the body size, which follows the class id and the weight. */
  private static final int BODY_SIZE_AT = 4;

  /** The connection to which this thread writes several messages with one flush. */
  private static final ThreadLocal<@Nullable Connection> WRITTEN_TOGETHER = new ThreadLocal<>();

  private static final Field TYPE = frameField("type");
  private static final Field CHANNEL = frameField("channel");

  /**
   * Whether the client can be given any properties to try. An older one follows every nesting and
   * every length, until the stack or the heap is full.
   */
  private static final boolean CLIENT_HAS_LIMITS =
      Arrays.stream(ValueReader.class.getDeclaredFields())
          .anyMatch(field -> field.getName().equals("MAX_FIELD_VALUE_NESTING_DEPTH"));

  private final FrameHandler handler;
  private final ClosingChannels closing = new ClosingChannels();
  private volatile @Nullable AMQConnection connection; // written once, before it is used

  private FrameGuard(FrameHandler handler) {
    this.handler = handler;
  }

  /** As {@link ConnectionFactory#newConnection(List, String)}, without automatic recovery. */
  static Connection connect(ConnectionFactory factory, List<Address> addresses, String name)
      throws IOException, TimeoutException {
    ConnectionParams params = params(factory, name);
    FrameHandlerFactory handlers = frameHandlers(factory);
    for (Iterator<Address> rest = addresses.iterator(); rest.hasNext(); ) {
      try {
        return connect(params, handlers.create(rest.next(), name));
      } catch (IOException | TimeoutException | RuntimeException e) {
        if (!rest.hasNext()) { // else the next address may answer
          throw e;
        }
      }
    }
    throw new IOException("there is no address to connect to");
  }

  private static Connection connect(ConnectionParams params, FrameHandler handler)
      throws IOException, TimeoutException {
    Object guarded =
        Proxy.newProxyInstance(
            FrameHandler.class.getClassLoader(),
            new Class<?>[] {FrameHandler.class},
            new FrameGuard(handler));
    AMQConnection connection = new AMQConnection(params, (FrameHandler) guarded);
    try {
      connection.start();
      return connection;
    } catch (IOException | TimeoutException | RuntimeException | Error e) {
      handler.close(); // the client does so only after some of these
      throw e;
    }
  }

  private static ConnectionParams params(ConnectionFactory factory, String name) {
    ConnectionParams params = factory.params(null);
    Map<String, Object> properties = new HashMap<>(params.getClientProperties());
    properties.put("connection_name", name);
    params.setClientProperties(properties);
    return params;
  }

  /** Calls a protected method of the factory, which this class receives and so cannot extend. */
  private static FrameHandlerFactory frameHandlers(ConnectionFactory factory) throws IOException {
    try {
      Method create = ConnectionFactory.class.getDeclaredMethod("createFrameHandlerFactory");
      create.setAccessible(true);
      return (FrameHandlerFactory) create.invoke(factory);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of the AMQP client is not supported", e);
    }
  }

  /**
   * Writes several messages to one connection with one flush at the end. That is one system call
   * for all messages instead of one for each. Another thread that writes to the connection
   * meanwhile flushes everything that is there.
   *
   * @param writes writes on the calling thread, and waits for no answer
   */
  public static void cork(Connection connection, Runnable writes) throws IOException {
    WRITTEN_TOGETHER.set(connection);
    try {
      writes.run();
    } finally {
      WRITTEN_TOGETHER.remove();
      if (connection instanceof AMQConnection real) {
        real.flush();
      }
    }
  }

  /** Calls the broker and waits for its answer, in the middle of {@link #cork}. */
  public static <E extends Exception> void uncork(Call<E> call) throws E {
    Connection before = WRITTEN_TOGETHER.get();
    WRITTEN_TOGETHER.remove();
    try {
      call.run();
    } finally {
      WRITTEN_TOGETHER.set(before);
    }
  }

  /** Whether this thread leaves flushing to the end of {@link #cork}. */
  public static boolean isCorked(Connection connection) {
    return WRITTEN_TOGETHER.get() == connection;
  }

  /** A call to the broker. */
  public interface Call<E extends Exception> {
    void run() throws E;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    @Nullable Object argument = arguments == null ? null : arguments[0];
    switch (method.getName()) {
      case "readFrame" -> {
        Frame frame = handler.readFrame();
        if (frame != null && TYPE.getInt(frame) == AMQP.FRAME_METHOD) {
          closing.read(CHANNEL.getInt(frame), frame.getPayload());
        }
        return frame == null || TYPE.getInt(frame) != AMQP.FRAME_HEADER ? frame : readable(frame);
      }
      case "writeFrame" -> {
        Frame frame = (Frame) Objects.requireNonNull(argument);
        if (TYPE.getInt(frame) == AMQP.FRAME_METHOD) {
          closing.writes(CHANNEL.getInt(frame), frame.getPayload());
        }
        handler.writeFrame(frame);
        return null;
      }
      case "flush" -> {
        if (argument == null && connection != null && isCorked(connection)) {
          return null;
        }
      }
      case "initialize" -> connection = (AMQConnection) argument;
      default -> {}
    }
    try {
      return method.invoke(handler, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  /** Returns the frame, or a frame with those of its properties that can be read. */
  static Frame readable(Frame frame) throws IOException, IllegalAccessException {
    byte[] payload = frame.getPayload();
    if (PropertiesValidator.makeReadable(payload)) {
      return frame;
    }
    String reason = "they are malformed or nested too deep";
    try {
      if (CLIENT_HAS_LIMITS) {
        read(payload);
        return frame;
      }
    } catch (IOException | RuntimeException e) {
      reason = e.toString();
    }
    log.warn("Failed to read the headers of a message; it is delivered without them: {}", reason);
    BasicProperties instead =
        withoutHeaders(payload).builder().headers(Map.of(WireFormat.UNREADABLE, payload)).build();
    int channel = CHANNEL.getInt(frame);
    byte[] replaced = instead.toFrame(channel, bodySize(payload)).getPayload();
    return new Frame(AMQP.FRAME_HEADER, channel, replaced);
  }

  /** Older clients have a public field where newer ones have a getter. */
  private static Field frameField(String name) {
    try {
      Field field = Frame.class.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("this version of the AMQP client is not supported", e);
    }
  }

  private static BasicProperties read(byte[] payload) throws IOException {
    return (BasicProperties)
        AMQImpl.readContentHeaderFrom(new DataInputStream(new ByteArrayInputStream(payload)));
  }

  /** The properties without the headers; none if these cannot be read either. */
  private static BasicProperties withoutHeaders(byte[] payload) {
    try {
      return read(PropertiesValidator.withoutHeaders(payload));
    } catch (IOException | RuntimeException e) {
      return new BasicProperties();
    }
  }

  private static long bodySize(byte[] payload) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(payload));
    in.skipNBytes(BODY_SIZE_AT);
    return in.readLong();
  }
}
