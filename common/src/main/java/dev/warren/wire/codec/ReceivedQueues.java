package dev.warren.wire.codec;

import dev.warren.BoundedQueue;
import dev.warren.JoinableQueue;
import dev.warren.Warren;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.QueueClosedException;
import dev.warren.wire.codec.QueueJson.Address;
import dev.warren.wire.codec.QueueJson.Addressable;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

/**
 * The handles of the queues that arrive as values. Thread-safe.
 *
 * <ul>
 *   <li>A handle opens its queue at its first use, so a check or a rehearsal that only reads the
 *       value opens nothing.
 *   <li>Tasks rarely close an argument, and on RabbitMQ each open queue has a thread and a channel.
 *       So the handles of one queue share one, which closes when the last of them is closed or
 *       unreachable.
 * </ul>
 */
@NullMarked
final class ReceivedQueues {
  private record Key(Address address, JavaType items) {}

  /** An open queue, and how many handles use it. */
  private static final class Opened {
    final BoundedQueue<?> queue;
    int users; // guarded by the ReceivedQueues

    Opened(BoundedQueue<?> queue) {
      this.queue = queue;
    }
  }

  /** Its thread starts with the first queue that is opened. */
  private static final class Cleanup {
    static final Cleaner CLEANER = Cleaner.create();
  }

  private final Map<Key, Opened> opened = new HashMap<>(); // guarded by this
  private volatile @Nullable Supplier<Warren> warren; // set while the process starts

  void openWith(Supplier<Warren> opener) {
    warren = opener;
  }

  JoinableQueue<?> handle(Address address, JavaType items, JsonMapper mapper) {
    return (JoinableQueue<?>)
        Proxy.newProxyInstance(
            Addressable.class.getClassLoader(),
            new Class<?>[] {JoinableQueue.class, Addressable.class},
            new Handle(new Key(address, items), mapper));
  }

  private synchronized Opened acquire(Key key) {
    Opened its = opened.computeIfAbsent(key, _ -> new Opened(open(key)));
    its.users++;
    return its;
  }

  private void release(Key key, Opened its) {
    synchronized (this) {
      if (--its.users > 0) {
        return;
      }
      opened.remove(key, its);
    }
    its.queue.close();
  }

  private synchronized void forget(Key key) {
    opened.remove(key);
  }

  private BoundedQueue<?> open(Key key) {
    Address address = key.address;
    Supplier<Warren> opener = warren;
    if (opener == null) {
      throw new ConfigurationException(
          "this process has no Warren that could open the queue '%s'; run the task in a thread, or in a pool's own process"
              .formatted(address.name()),
          null);
    }
    TypeReference<Object> items =
        new TypeReference<>() {
          @Override
          public Type getType() {
            return key.items;
          }
        };
    BoundedQueue<?> queue =
        address.isJoinable()
            ? opener.get().joinableQueue(address.name(), address.settings(), items)
            : opener.get().queue(address.name(), address.settings(), items);
    if (queue instanceof Addressable own && own.address().isInMemory() != address.isInMemory()) {
      queue.close();
      throw new ConfigurationException(
          "the queue '%s' is %s, which this process cannot reach; open it with the Warren that makes the call"
              .formatted(
                  address.name(), address.isInMemory() ? "in its caller's memory" : "on RabbitMQ"),
          null);
    }
    return queue;
  }

  /** Returns the action that ends one use. It must not refer to the handle. */
  private Runnable releasing(Key key, Opened its) {
    return () -> release(key, its);
  }

  private final class Handle implements InvocationHandler {
    private final Key key;
    private final JsonMapper mapper;
    private @Nullable Opened used; // guarded by this, as are the next two
    private Cleaner.@Nullable Cleanable release;
    private boolean isClosed;

    Handle(Key key, JsonMapper mapper) {
      this.key = key;
      this.mapper = mapper;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments)
        throws Throwable {
      try {
        return switch (method.getName()) {
          case "address" -> key.address;
          case "mapper" -> mapper;
          case "name", "toString" -> key.address.name();
          case "hashCode" -> key.address.hashCode();
          case "equals" ->
              arguments[0] instanceof Addressable other && other.address().equals(key.address);
          // The view has to keep this handle reachable.
          case "asBlockingQueue" -> InvocationHandler.invokeDefault(proxy, method, arguments);
          case "close" -> {
            close();
            yield null;
          }
          case "delete" -> {
            BoundedQueue<?> queue = queue();
            forget(key);
            queue.delete();
            close();
            yield null;
          }
          default -> method.invoke(queue(), arguments);
        };
      } catch (InvocationTargetException e) {
        throw e.getTargetException();
      } finally {
        Reference.reachabilityFence(this);
      }
    }

    private synchronized BoundedQueue<?> queue() {
      if (isClosed) {
        throw new QueueClosedException(key.address.name());
      }
      if (used == null) {
        used = acquire(key);
        release = Cleanup.CLEANER.register(this, releasing(key, used));
      }
      return used.queue;
    }

    private synchronized void close() {
      isClosed = true;
      if (release != null) {
        release.clean();
      }
    }
  }
}
