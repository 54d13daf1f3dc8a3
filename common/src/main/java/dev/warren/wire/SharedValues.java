package dev.warren.wire;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.warren.PayloadCodec.Owner;
import dev.warren.Shared;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.payload.BlobCodec;
import dev.warren.payload.FolderBlobStore;
import dev.warren.wire.codec.BlobName;
import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.codec.SharedJson;
import dev.warren.wire.codec.ValueReader;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/**
 * Makes the references of {@link Shared} values, and keeps the values that were read last. A
 * reference has the envelope of a blob as a text, so nothing opens or deletes it on its way.
 * Thread-safe.
 */
@NullMarked
public final class SharedValues implements SharedJson.Source {
  static final String MARK = "__warren_shared__";
  private static final String BYTES = "bytes";
  private static final int MOST = 32;
  private static final int MOST_SECRETS = 1_000;

  /** Counted in bytes of JSON. The newest value stays even if it is larger. */
  private static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 8;

  /** So long a failure for an absent store is repeated at once, which keeps the slots free. */
  private static final Duration AWAY_FOR = Duration.ofSeconds(5);

  /** By their owners, the values that this JVM has shared, and whether a stored call has each. */
  private static final Map<UUID, Boolean> IS_STORED =
      Collections.synchronizedMap(new WeakHashMap<>());

  private static volatile boolean hasShared; // set by the first share

  private record Reference<T>(JsonNode json, Supplier<T> value, Runnable delete)
      implements Shared<T> {
    @JsonValue
    @Override
    public JsonNode json() {
      return json;
    }

    @Override
    public T get() {
      return value.get();
    }

    @Override
    public void close() {
      delete.run();
    }
  }

  private record Key(JsonNode reference, JavaType type) {}

  /** Of tasks that need a value at the same time, one reads it. */
  private final class Kept {
    // Guarded by this. Soft, because objects may take many times the bytes of their JSON.
    private @Nullable SoftReference<Object> cached;

    private final ArrayNode secrets = mapper.createArrayNode(); // the same
    private @Nullable EncodingException away; // the same
    private long awayUntil; // the same; as System.nanoTime()

    synchronized Object get(Key key) {
      Object value = cached == null ? null : cached.get();
      if (value == null) {
        value = load(key);
        cached = new SoftReference<>(value);
      }
      if (!secrets.isEmpty()) {
        hiding.accept(secrets);
      }
      return value;
    }

    private Object load(Key key) {
      if (away != null && System.nanoTime() - awayUntil < 0) {
        throw new EncodingException(String.valueOf(away.getMessage()), away.getCause());
      }
      secrets.removeAll();
      try {
        return fetch(key, this::note);
      } catch (EncodingException e) {
        // An interrupt is of one task, and says nothing of the store.
        away = Payloads.mayPass(e) && !Thread.currentThread().isInterrupted() ? e : null;
        awayUntil = System.nanoTime() + AWAY_FOR.toNanos();
        throw e;
      }
    }

    private void note(JsonNode secret) {
      if (secrets.size() < MOST_SECRETS) {
        secrets.add(secret);
      }
    }
  }

  private final Payloads payloads;
  private final JsonMapper mapper;
  private final Consumer<JsonNode> hiding;
  private final Map<Key, Kept> kept = new LinkedHashMap<>(MOST, 1, true); // guarded by this

  /**
   * @param hiding gets the secrets in a value, on each thread that asks for it
   */
  public SharedValues(Payloads payloads, JsonMapper mapper, Consumer<JsonNode> hiding) {
    this.hiding = hiding;
    this.payloads = payloads;
    this.mapper = mapper;
  }

  /** As {@link dev.warren.WorkerPool#share}. */
  public <T> Shared<T> share(T value, boolean isInOneProcess) {
    BlobCodec blobs = payloads.blobs();
    if (blobs == null && !isInOneProcess) {
      throw new ConfigurationException(
          "share needs a blob store that callers and workers reach; set warren.payloads.blobs, or add a BlobCodec",
          null);
    }
    Payloads always =
        blobs == null
            ? inFolder(new FolderBlobStore(LocalShares.created()))
            : payloads.with(new BlobCodec(blobs.store(), 0, blobs.keep()));
    byte[] body =
        payloads.write(
            new CheckedValue(Objects.requireNonNull(value, "a shared value"), null, false),
            "a shared value");
    UUID owner = BlobName.newShareOwner();
    JsonNode envelope =
        Objects.requireNonNull(always.seal(body, new Owner(owner.toString(), true, null)));
    List<String> own =
        BlobName.mentionedIn(envelope.toString()).stream()
            .filter(blob -> owner.equals(blob.storedTask()))
            .map(BlobName::text)
            .toList();
    IS_STORED.put(owner, false);
    hasShared = true;
    return new Reference<>(
        mapper.createObjectNode().put(MARK, envelope.toString()).put(BYTES, body.length),
        () -> value,
        () -> {
          if (!Boolean.TRUE.equals(IS_STORED.get(owner))) {
            always.discard(own);
          }
        });
  }

  /**
   * Keeps the shared values in the JSON of a stored call beyond {@link Shared#close}. The sweep of
   * blobs deletes them once no stored task has them.
   *
   * @throws ConfigurationException if they would end with this process
   */
  public static void keepFor(byte[] storedCall, Payloads payloads) {
    if (!hasShared) {
      return;
    }
    for (BlobName blob : BlobName.mentionedIn(new String(storedCall, StandardCharsets.UTF_8))) {
      if (BlobName.isShareOwner(blob.storedTask())) {
        if (payloads.blobs() == null) {
          throw new ConfigurationException(
              "a stored task outlasts this process, but its shared value would not; set warren.payloads.blobs.folder, or pass the value itself",
              null);
        }
        IS_STORED.computeIfPresent(blob.storedTask(), (owner, was) -> true);
      }
    }
  }

  private Payloads inFolder(FolderBlobStore folder) {
    return payloads.with(new BlobCodec(folder, 0, BlobCodec.DEFAULT_KEEP));
  }

  /** Whether an argument is a reference. */
  public static boolean isReference(JsonNode argument) {
    return argument.path(MARK).isString();
  }

  /**
   * Returns the value of a reference. Blocks if this process does not have it.
   *
   * @throws EncodingException if it is gone, or does not fit the type
   */
  public Object value(JsonNode reference, JavaType type) {
    Key key = new Key(reference, type);
    return place(key).get(key);
  }

  private synchronized Kept place(Key key) {
    Kept its = kept.get(key);
    if (its == null) {
      its = new Kept();
      kept.put(key, its);
      for (Iterator<Key> oldest = kept.keySet().iterator(); kept.size() > 1 && isOverfull(); ) {
        oldest.next();
        oldest.remove();
      }
    }
    return its;
  }

  private boolean isOverfull() {
    return kept.size() > MOST
        || kept.keySet().stream()
                .mapToLong(key -> Math.max(0, key.reference.path(BYTES).asInt(0)))
                .sum()
            > MOST_BYTES;
  }

  private Object fetch(Key key, Consumer<JsonNode> secrets) {
    Payloads codecs =
        payloads.blobs() == null && LocalShares.exists()
            ? inFolder(new FolderBlobStore(LocalShares.folder()))
            : payloads;
    try {
      JsonNode envelope = mapper.readTree(key.reference.path(MARK).asString());
      return Objects.requireNonNull(
          ValueReader.readInFull(mapper, codecs.decode(envelope, secrets), key.type));
    } catch (EncodingException e) {
      throw new EncodingException(
          "a shared value cannot be read%s: %s"
              .formatted(
                  Payloads.mayPass(e) ? "" : "; close it only after its tasks have ended",
                  e.getMessage()),
          e.getCause());
    } catch (JacksonException
        | ValueReader.MisfitException e) { // the message of a constructor may quote a secret
      throw new EncodingException(
          "a shared value cannot be a %s; declare the type that its caller has shared, in a batch as a Shared if it is a List"
              .formatted(key.type.toCanonical()),
          null);
    }
  }

  /**
   * Fetches the value ahead, so that no task begins which could not get it.
   *
   * @throws EncodingException only if its store is away; other failures wait for {@link Shared#get}
   */
  @Override
  public @Nullable Shared<?> read(JsonNode reference, JavaType type) {
    if (!isReference(reference)) {
      return null;
    }
    try {
      value(reference, type);
    } catch (EncodingException e) {
      if (Payloads.mayPass(e)) {
        throw e;
      }
    }
    return new Reference<>(reference, () -> value(reference, type), () -> {});
  }
}
