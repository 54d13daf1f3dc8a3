package dev.warren.client.stored;

import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.joining;

import dev.warren.PayloadCodec.Owner;
import dev.warren.ReferencedMethod;
import dev.warren.ResultStream;
import dev.warren.Shared;
import dev.warren.StoredMap;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.NoSuchTaskException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.client.submit.Messages;
import dev.warren.client.submit.PoolContext;
import dev.warren.client.submit.SendGuard;
import dev.warren.schedule.Hash;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import dev.warren.time.RetryLoop;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.MapVerb;
import dev.warren.wire.Payloads;
import dev.warren.wire.SharedValues;
import dev.warren.wire.TaskIds;
import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.codec.StyledValue;
import dev.warren.wire.codec.StyledValue.Style;
import dev.warren.wire.codec.ValueIdentity;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.RawValue;

/** Stores maps page by page, and asks about them. Thread-safe; blocks for an engine. */
@NullMarked
record ClientMaps(PoolContext warren, EngineLine line, EntryWriter entries) {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(5);
  private static final Duration MAX_PAUSE = Duration.ofMillis(500);
  static final Backoff BETWEEN_LOOKS = new Backoff(FIRST_PAUSE, MAX_PAUSE);

  /** A page fits the messages of any broker, unless it has only one item. */
  private static final int PAGE_BYTES = 256 * 1024;

  private static final int CHUNKS_OF_A_PAGE = 200;

  <R> StoredMap<R> store(
      TaskCall<R> given, Iterable<? extends @Nullable Object> items, int chunkSize) {
    ReferencedMethod.requireRegistered(given.task());
    TaskCall<R> call = warren.interceptors().apply(given);
    if (!call.kwargs().isEmpty() || call.id() != null) {
      throw new IllegalArgumentException(
          "the call of a map cannot have keyword arguments or an id; give it arguments by position, and an idempotencyKey");
    }
    String key =
        call.idempotencyKey() == null ? "" : call.task().name() + "\n" + call.idempotencyKey();
    UUID id = TaskIds.at(System.currentTimeMillis(), 7);
    Map<String, Object> request =
        key.isEmpty()
            ? Map.of()
            : Map.of(
                "key",
                key,
                "fingerprint",
                fingerprint(items, this::comparedText),
                "arguments",
                fingerprint(call.args(), this::comparedText),
                "itemsIdentity",
                fingerprint(items, item -> identityText(call, call.args().size(), item)),
                "argumentsIdentity",
                IntStream.range(0, call.args().size())
                    .mapToObj(i -> identityText(call, i, unshared(call.args().get(i))))
                    .collect(collectingAndThen(joining(","), all -> Hash.of(all).hex())),
                "options",
                entries.head(id, call, null).getOrDefault("options", Map.of()));
    String earlier = mapOfKey(id, request);
    return new Handle<>(
        this,
        earlier != null
            ? earlier
            : seal(id, request, upload(id, call, items.iterator(), chunkSize)),
        call.task().resultType());
  }

  /**
   * Only the items of a list have an order. Returns an empty text for those that may be costly to
   * read, or can be read only once.
   */
  private String fingerprint(
      Iterable<? extends @Nullable Object> items, Function<@Nullable Object, String> text) {
    if (!(items instanceof Collection<?> all)) {
      return "";
    }
    long sum = all.size();
    for (Object item : all) {
      sum = (all instanceof List ? 31 * sum : sum) + Hash.of(text.apply(unshared(item))).number();
    }
    return Long.toHexString(sum);
  }

  /** A program that starts again shares its values anew. */
  private static @Nullable Object unshared(@Nullable Object value) {
    return value instanceof Shared<?> shared ? shared.get() : value;
  }

  /** Returns the form of a value that the keys of older maps depend on. */
  private String comparedText(@Nullable Object value) {
    Object sorted = StyledValue.of(StyledValue.of(value, Style.COMPARED), Style.SORTED_MAPS);
    return warren.wire().mapper().writeValueAsString(sorted);
  }

  private String identityText(TaskCall<?> call, int index, @Nullable Object value) {
    Object hinted = CheckedValue.ofResult(value, call.task().parameterType(index));
    return ValueIdentity.text(ValueIdentity.ofObject(hinted, warren.wire().mapper()));
  }

  private @Nullable String mapOfKey(UUID id, Map<String, Object> key) {
    if (key.isEmpty()) {
      SendGuard.announce("stores a map without an idempotency key");
      return null;
    }
    return ask(MapVerb.FIND, id, key).path("id").stringValue(null);
  }

  /** Returns the number of items. The first request has none, so a wrong call reads none. */
  private int upload(
      UUID id, TaskCall<?> call, Iterator<? extends @Nullable Object> items, int chunkSize) {
    Payloads payloads = warren.wire().payloads();
    Owner owner = new Owner(id.toString(), true, null);
    List<@Nullable Object> before = new ArrayList<>();
    Messages.args(call).forEach(argument -> before.add(payloads.encode(argument, owner)));
    Map<String, Object> head =
        Map.of(
            "call", entries.head(id, call, warren.telemetry().traceParent()),
            "star", !before.isEmpty(),
            "chunkSize", chunkSize);
    int chunk = add(id, head, 0, List.of());
    int sent = 0;
    List<RawValue> page = new ArrayList<>();
    long bytes = 0;
    while (items.hasNext()) {
      List<@Nullable Object> arguments = new ArrayList<>(before);
      arguments.add(
          payloads.encode(Messages.argument(call.task(), before.size(), items.next()), owner));
      byte[] item = warren.wire().writeItem(before.isEmpty() ? arguments.get(0) : arguments).body();
      SharedValues.keepFor(item, payloads);
      boolean isFull = page.size() == chunk * CHUNKS_OF_A_PAGE || bytes + item.length > PAGE_BYTES;
      if (isFull && !page.isEmpty()) {
        add(id, head, sent, page);
        sent = Math.addExact(sent, page.size());
        page.clear();
        bytes = 0;
      }
      page.add(new RawValue(new String(item, StandardCharsets.UTF_8)));
      bytes += item.length + 1;
    }
    add(id, head, sent, page);
    return sent + page.size();
  }

  private int add(UUID id, Map<String, Object> head, int first, List<RawValue> page) {
    Map<String, Object> members = new HashMap<>(head);
    members.putAll(Map.of("first", first, "items", page));
    return ask(MapVerb.ADD, id, members).path("chunkSize").asInt(1);
  }

  private String seal(UUID id, Map<String, Object> key, int items) {
    Map<String, Object> members = new HashMap<>(key);
    members.put("items", items);
    try {
      return ask(MapVerb.SEAL, id, members).path("id").asString("");
    } catch (EngineUnavailableException e) {
      throw new OutcomeUnknownException(
          "map %s may be stored or not; look for it with findMap. %s".formatted(id, e.getMessage()),
          id.toString(),
          e);
    }
  }

  /** Asks page by page, so that no request outlasts its timeout. */
  private String retryFailed(String source) {
    UUID id = TaskIds.at(System.currentTimeMillis(), 7);
    JsonNode at = ask(MapVerb.RETRY, id, Map.of("source", source));
    while (!at.hasNonNull("id")) {
      at =
          ask(
              MapVerb.RETRY,
              id,
              Map.of("source", source, "items", at.path("items"), "next", at.path("next")));
    }
    return at.path("id").asString();
  }

  <R> Optional<StoredMap<R>> find(String id, TaskRef<R> task) {
    if (TaskIds.parse(id) == null) {
      throw new IllegalArgumentException("the id of a map is a UUID, as StoredMap.id() returns it");
    }
    try {
      ask(MapVerb.STATUS, id, Map.of());
      return Optional.of(new Handle<>(this, id, task.resultType()));
    } catch (NoSuchTaskException e) {
      return Optional.empty();
    }
  }

  /** Asks again while no engine answers, so that a map outlasts the restart of one. */
  JsonNode ask(MapVerb verb, Object id, Map<String, ?> members) {
    Map<String, Object> all = new HashMap<>(members);
    all.putAll(Map.of("verb", verb.name(), "id", id.toString()));
    try {
      return new RetryLoop(FIRST_PAUSE, MAX_PAUSE)
          .on(e ->
              e instanceof EngineUnavailableException || e instanceof BrokerUnavailableException)
          .until(Deadline.in(warren.settings().publishTimeout()))
          .call(() -> EngineLine.answer(line.ask(Operation.MAP, all)));
    } catch (EngineUnavailableException | BrokerUnavailableException e) {
      throw new EngineUnavailableException(String.valueOf(e.getMessage()));
    }
  }

  private record Handle<R>(ClientMaps maps, String id, JavaType type) implements StoredMap<R> {
    @Override
    public Status status() {
      JsonNode json = maps.ask(MapVerb.STATUS, id, Map.of());
      return JsonMapper.shared().treeToValue(json, Status.class);
    }

    @Override
    public Status await(Duration timeout) throws InterruptedException {
      Deadline end = Deadline.in(timeout);
      Status status = status();
      for (int looks = 1; !status.isFinished() && !end.hasPassed(); looks++) {
        TimeUnit.NANOSECONDS.sleep(
            Math.min(end.left().toNanos(), BETWEEN_LOOKS.after(looks + 4L).toNanos()));
        status = status();
      }
      return status;
    }

    @Override
    public ResultStream<R> results(long from) {
      if (from < 0) {
        throw new IllegalArgumentException("the index of an item is not negative: " + from);
      }
      return new StoredResults<>(maps, id, type, from);
    }

    @Override
    public boolean cancel() {
      SendGuard.announce("cancels a map");
      return maps.ask(MapVerb.CANCEL, id, Map.of()).path("unfinished").asBoolean();
    }

    @Override
    public StoredMap<R> retryFailed() {
      return new Handle<>(maps, maps.retryFailed(id), type);
    }

    @Override
    public String toString() {
      return id;
    }
  }
}
