package dev.warren.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.PayloadCodec;
import dev.warren.PayloadCodec.Owner;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.payload.AesGcmCodec;
import dev.warren.payload.BlobCodec;
import dev.warren.wire.codec.BlobName;
import dev.warren.wire.codec.ComparedValue;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.NumberArrayNode;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.Secrets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.StringNode;

/**
 * The {@link PayloadCodec}s of a process. Callers and workers pass each value of a user through
 * {@link #encode} before it leaves, and through {@link #decode} before they bind it. In between it
 * is an {@link Envelope}. Thread-safe; blocks as long as the codecs do.
 */
public final class Payloads {

  /** A text of this size is worth the shortcut past the parser, which copies it three times. */
  private static final int LONG_TEXT = 1 << 16;

  private static final Logger log = LoggerFactory.getLogger(Payloads.class);

  private final Json json;
  private volatile List<PayloadCodec> codecs = List.of(); // written under this lock

  private volatile @Nullable Payloads onlyKey; // written under this lock

  Payloads(Json json) {
    this.json = json.ofAnySize();
  }

  /**
   * Adds a codec behind the others, except that a {@link BlobCodec} stays last.
   *
   * @throws ConfigurationException if its name is taken
   */
  public synchronized void add(PayloadCodec codec) {
    String name = codec.name();
    if (name == null || !Json.isName(name) || named(name) != null) {
      throw new ConfigurationException(
          "each payload codec needs a name of its own, but %s is named '%s', beside %s"
              .formatted(codec.getClass().getName(), name, names()),
          null);
    }
    List<PayloadCodec> more = new ArrayList<>(codecs);
    more.add(codec);
    more.sort(Comparator.comparing(BlobCodec.class::isInstance));
    codecs = List.copyOf(more);
    if (codec instanceof AesGcmCodec key) {
      Payloads only = new Payloads(json);
      only.codecs = List.of(key.repeatable());
      onlyKey = only;
    }
  }

  /** Lets an engine keep arguments as they arrive. Call it after the codecs are added. */
  public synchronized void leaveArrivalsClear() {
    onlyKey = null;
  }

  /**
   * Returns what an engine applies to the values of one call; without a key, it changes nothing.
   *
   * @param owner the task's id, or another name under which the same call may come again
   */
  public ArrivalCipher cipher(String owner) {
    return new ArrivalCipher(onlyKey, new Owner(owner, true, null), value -> false);
  }

  public boolean hasCodecs() {
    return !codecs.isEmpty();
  }

  /** Returns whether there is a codec beside that for large values. */
  public boolean encodesAll() {
    return codecs.size() > (blobs() == null ? 0 : 1);
  }

  /** Returns the codec for large values, or null. */
  public @Nullable BlobCodec blobs() {
    List<PayloadCodec> all = codecs;
    return !all.isEmpty() && all.get(all.size() - 1) instanceof BlobCodec blobs ? blobs : null;
  }

  /** Returns these codecs with another one for large values. */
  Payloads with(BlobCodec blobs) {
    Payloads other = new Payloads(json);
    codecs.stream().filter(codec -> !(codec instanceof BlobCodec)).forEach(other::add);
    other.add(blobs);
    return other;
  }

  private @Nullable PayloadCodec named(String name) {
    for (PayloadCodec codec : codecs) {
      if (codec.name().equals(name)) {
        return codec;
      }
    }
    return null;
  }

  private List<String> names() {
    return codecs.stream().map(PayloadCodec::name).toList();
  }

  /**
   * Returns what to write in a value's place: its envelope, or the value if no codec changes it.
   *
   * @throws EncodingException if the value is not JSON, or a codec fails
   */
  public @Nullable Object encode(@Nullable Object value, Owner owner) {
    if (value == null || codecs.isEmpty()) {
      return value;
    }
    if (value instanceof ComparedValue(Object own, var copy, var identity)) {
      return new ComparedValue(
          Objects.requireNonNull(encode(own, owner)), encode(copy, owner), encode(identity, owner));
    }
    JsonNode envelope = seal(write(value, "a value of task " + owner.taskId()), owner);
    return envelope == null ? value : envelope;
  }

  /** Returns the JSON of a value, whatever its size: a codec may still make it fit a message. */
  public byte[] write(@Nullable Object value, String what) {
    return json.write(what, out -> out.writePOJO(value));
  }

  /** Returns the envelope of a value's JSON; null if it needs none. */
  @Nullable JsonNode seal(byte[] plain, Owner owner) {
    byte[] body = plain;
    boolean isSecret = Secrets.mayBeIn(body);
    // A user's own data must not pass for an envelope, so it gets one even without a layer.
    boolean isAmbiguous = Secrets.contains(body, Envelope.MARK);
    List<Envelope.Layer> layers = new ArrayList<>();
    for (PayloadCodec codec : codecs) {
      Map<String, String> headers = new LinkedHashMap<>();
      try {
        byte[] encoded = Objects.requireNonNull(codec.encode(body, headers, owner), "no body");
        if (!Secrets.isIdentical(encoded, body)) {
          layers.add(new Envelope.Layer(codec.name(), headers));
          body = encoded;
        }
      } catch (IOException | RuntimeException e) {
        throw failure(codec, "encode", e);
      }
    }
    if (layers.isEmpty() && !isAmbiguous) {
      return null;
    }
    JsonNode envelope = Envelope.of(layers, body, isSecret).json();
    if (!layers.isEmpty() && Secrets.contains(plain, SharedValues.MARK)) {
      // A store has no codec, and keeps only the shared values whose names it can read.
      ArrayNode names = envelope.path(Envelope.MARK).path(0).withArrayProperty("shared");
      BlobName.mentionedIn(new String(plain, UTF_8)).stream()
          .filter(blob -> BlobName.isShareOwner(blob.storedTask()))
          .map(BlobName::text)
          .distinct()
          .forEach(names::add);
    }
    return envelope;
  }

  /**
   * Returns a value without envelopes and marks of secrets, wherever they are in it. Returns the
   * value itself if it has none, and never changes it.
   *
   * @throws EncodingException if a codec is missing or fails; see {@link #mayPass}
   */
  public JsonNode decode(JsonNode value) {
    return decode(value, secret -> {});
  }

  /**
   * As above.
   *
   * @param secrets receives each secret
   */
  public JsonNode decode(JsonNode value, Consumer<JsonNode> secrets) {
    if (!value.isContainer() || value instanceof NumberArrayNode) {
      return value;
    }
    JsonNode own = HintedJson.uncompared(value);
    if (!Secrets.isIdentical(own, value)) {
      return decode(own, secrets);
    }
    Envelope envelope = Envelope.read(value);
    if (envelope != null) {
      return Secrets.reveal(open(envelope), secrets);
    }
    return Secrets.isMark(value)
        ? Secrets.reveal(value, secrets)
        : Secrets.inside(value, part -> decode(part, secrets));
  }

  /** Undoes one {@link #encode}. Secrets keep their marks, for a value that travels on. */
  public JsonNode unwrap(JsonNode encoded) {
    Envelope envelope = Envelope.read(encoded);
    return envelope == null ? encoded : open(envelope);
  }

  private JsonNode open(Envelope envelope) {
    byte[] body;
    try {
      body = envelope.body();
    } catch (IllegalArgumentException e) {
      throw new EncodingException("the data of an encoded value is not Base64", e);
    }
    for (int i = envelope.layers().size() - 1; i >= 0; i--) {
      Envelope.Layer layer = envelope.layers().get(i);
      PayloadCodec codec = named(layer.name());
      if (codec == null) {
        throw new EncodingException(
            "a value needs the codec '%s'; add it to this process, which has %s. Under Spring, warren.payloads.keys adds encryption, and warren.payloads.blobs adds blobs"
                .formatted(OneLine.of(layer.name()), hasCodecs() ? names() : "none"),
            null);
      }
      try {
        body = Objects.requireNonNull(codec.decode(body, layer.headers()), "no body");
      } catch (IOException | RuntimeException e) {
        throw failure(codec, "decode", e);
      }
    }
    return tree(body, envelope);
  }

  private JsonNode tree(byte[] body, Envelope envelope) {
    if (body.length > LONG_TEXT && isPlainText(body)) {
      return StringNode.valueOf(new String(body, 1, body.length - 2, UTF_8));
    }
    JsonNode tree;
    try {
      tree = json.mapper().readTree(body);
    } catch (JacksonException | NumberFormatException e) { // its message quotes the content
      tree = json.mapper().missingNode();
    }
    if (tree.isMissingNode()) {
      throw new EncodingException(
          "a value is not JSON after the codecs "
              + envelope.layers().stream().map(Envelope.Layer::name).toList(),
          null);
    }
    return tree;
  }

  private static boolean isPlainText(byte[] json) {
    for (int i = 1; i < json.length - 1; i++) {
      if (json[i] == '\\' || json[i] == '"') {
        return false;
      }
    }
    return json[0] == '"' && json[json.length - 1] == '"';
  }

  private static EncodingException failure(PayloadCodec codec, String verb, Exception why) {
    String reason =
        why instanceof IOException && why.getMessage() != null ? why.getMessage() : why.toString();
    return new EncodingException(
        "the codec '%s' cannot %s a value: %s".formatted(codec.name(), verb, OneLine.of(reason)),
        why);
  }

  /** Returns whether a failure of {@link #decode} may pass by itself. */
  public static boolean mayPass(EncodingException failure) {
    return failure.getCause() instanceof PayloadCodec.UnavailableException;
  }

  /** Returns the names of the blobs of direct tasks in a value. */
  public List<String> blobsIn(JsonNode value) {
    if (blobs() == null) {
      return List.of();
    }
    List<String> names = new ArrayList<>();
    Envelope.forEachIn(
        value,
        envelope -> {
          for (Envelope.Layer layer : envelope.layers()) {
            BlobName blob = BlobName.parse(layer.headers().getOrDefault(BlobCodec.NAME, ""));
            if (layer.name().equals(BlobCodec.NAME) && blob != null && blob.storedTask() == null) {
              names.add(blob.text());
            }
          }
        });
    return List.copyOf(names);
  }

  /** As above, in the body of a message that this process has written. */
  public List<String> blobsIn(byte[] body) {
    return blobs() != null && Secrets.contains(body, BlobName.PREFIX)
        ? blobsIn(json.mapper().readTree(body))
        : List.of();
  }

  /** Deletes blobs. Never throws: a blob that is left expires. */
  public void discard(List<String> names) {
    BlobCodec blobs = blobs();
    for (int i = 0; blobs != null && i < names.size(); i++) {
      try {
        blobs.store().delete(names.get(i));
      } catch (IOException | RuntimeException e) {
        log.warn(
            "Failed to delete blob {} in {}; it stays until it expires: {}",
            names.get(i),
            blobs.store(),
            e.toString());
        return;
      }
    }
  }

  /** Returns whether {@link #decode} may wait for a service. */
  public boolean mayBlock(JsonNode value) {
    if (codecs.isEmpty()) {
      return false;
    }
    List<Envelope.Layer> layers = new ArrayList<>();
    Envelope.forEachIn(value, envelope -> layers.addAll(envelope.layers()));
    return layers.stream().anyMatch(layer -> !layer.name().equals(AesGcmCodec.NAME));
  }
}
