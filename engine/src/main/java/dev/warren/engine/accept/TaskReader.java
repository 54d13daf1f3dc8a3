package dev.warren.engine.accept;

import dev.warren.Signal;
import dev.warren.WarrenSettings;
import dev.warren.engine.TaskProperties;
import dev.warren.engine.flow.FlowRules;
import dev.warren.engine.flow.UniqueKeys;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.FollowUp;
import dev.warren.engine.task.TaskOptions;
import dev.warren.transport.KnownQueues;
import dev.warren.wire.ArrivalCipher;
import dev.warren.wire.ChordMessage;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.OptionRules;
import dev.warren.wire.Payloads;
import dev.warren.wire.RefusalException;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.Turn;
import dev.warren.wire.TurnRule;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.Json;
import dev.warren.wire.step.PlanFormat;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns a {@link NewTaskBody} into a task. Applies the defaults, and the rules that need settings,
 * the clock or several members. With a key, it encrypts the arguments. Thread-safe.
 */
@Component
public final class TaskReader implements Destinations {

  private static final String OWN = ChordMessage.TASK;
  private static final Pattern NAME = Pattern.compile(OptionRules.NAME);

  /** Celery's tasks that run another task for each of many items. */
  private static final Set<String> CHUNKS = Set.of("celery.map", "celery.starmap");

  private final WarrenSettings settings;
  private final KnownQueues queues;
  private final RequestBinder binder;
  private final Clock clock;
  private final FlowRules flows;
  private final WireFormat wire;
  private final TaskProperties properties;
  private final ContextLabels labels;
  private final IgnoredContext ignored;

  TaskReader(
      WarrenSettings settings,
      KnownQueues queues,
      RequestBinder binder,
      Clock clock,
      FlowRules flows,
      WireFormat wire,
      TaskProperties properties,
      IgnoredContext ignored) {
    this.ignored = ignored;
    this.wire = wire;
    this.properties = properties;
    this.labels = new ContextLabels(properties.contextLabels());
    this.flows = flows;
    this.settings = settings;
    this.queues = queues;
    this.binder = binder;
    this.clock = clock;
  }

  /**
   * Returns the options of a refused entry without those that are wrong. A limit need not exist
   * yet.
   */
  public TaskOptions validOptions(ObjectNode entry, Instant now) {
    TaskReader lenient =
        new TaskReader(
            settings,
            queues,
            binder,
            clock,
            FlowRules.declaredIn(flows),
            wire,
            properties,
            ignored);
    ObjectNode body = entry.deepCopy();
    while (true) {
      FieldErrors errors = new FieldErrors();
      TaskOptions options = lenient.read(body, asOf(body, now), ownCipher(), errors).options();
      if (errors.pointers().stream().noneMatch(wrong -> removeOption(body, wrong))) {
        return (options.flow().turn().fits() ? options : options.withFlow(Flow.NONE))
            .tracedBy(TraceHeaders.valid(body.path(TraceHeaders.PARENT).asString("")));
      }
    }
  }

  /**
   * Removes the option, or the one label, that a pointer leads into. Returns whether it was there.
   */
  private static boolean removeOption(ObjectNode body, String pointer) {
    String[] path = pointer.split("/", -1);
    boolean isLabel = path.length > 3 && path[2].equals("labels");
    return path.length > 2
        && path[1].equals("options")
        && body.at(isLabel ? "/options/labels" : "/options") instanceof ObjectNode holder
        && holder.remove(path[isLabel ? 3 : 2]) != null;
  }

  @Override
  public @Nullable String unknown(String queue, List<String> limits) {
    if (!queue.equals(Signal.QUEUE) && !queues.accepts(queue)) {
      return "there is no queue '%s'; start a worker for it, or retry with another queue"
          .formatted(queue);
    }
    return limits.stream()
        .filter(limit -> !flows.hasLimit(limit))
        .findFirst()
        .map(FlowRules::unknown)
        .orElse(null);
  }

  /** As {@link Payloads#cipher}. */
  public ArrivalCipher cipher(String owner) {
    return wire.payloads().cipher(owner);
  }

  /** For a call without an id, which is never compared by its envelopes. */
  private ArrivalCipher ownCipher() {
    return cipher(TaskIds.at(clock.millis(), 7).toString());
  }

  /**
   * Reads a task.
   *
   * @throws RefusalException {@code invalid-task} that names each wrong field by a JSON pointer
   */
  public NewTask read(JsonNode body) {
    FieldErrors errors = new FieldErrors();
    NewTask task = read(body, errors);
    errors.raise();
    return task;
  }

  /**
   * Reads a task.
   *
   * @param errors receives the errors
   * @return the task, whose wrong fields are empty
   */
  public NewTask read(JsonNode body, FieldErrors errors) {
    return read(body, ownCipher(), errors);
  }

  /** As above, for a call that may come again. */
  public NewTask read(JsonNode body, ArrivalCipher cipher, FieldErrors errors) {
    Instant now = clock.instant();
    NewTask task = read(body, now, cipher, errors);
    Flow.Debounce debounce = task.options().flow().debounce();
    Instant expires = task.options().expires();
    if (debounce != null && expires != null && !expires.isAfter(now.plus(debounce.quiet()))) {
      errors.add("/options/expires", "must be later than the end of /options/debounce/quiet");
    }
    return task;
  }

  /** Reads a body that was accepted before, so that its expiry may have passed. */
  public NewTask readRepeated(JsonNode body) {
    FieldErrors errors = new FieldErrors();
    NewTask task = read(body, asOf(body, clock.instant()), ownCipher(), errors);
    errors.raise();
    return task;
  }

  /** Returns a task with the options of another call. */
  public NewTask withOptions(NewTask task, TaskOptions options) {
    return compared(task.withOptions(options), task, ownCipher());
  }

  /**
   * Reads an entry of the intake, which may have waited on its way here.
   *
   * @throws RefusalException as {@link #read(JsonNode)}
   */
  public NewTask readEntry(ObjectNode entry, Instant now) {
    ObjectNode body = entry.objectNode().setAll(entry);
    JsonNode own = body.remove("id");
    JsonNode key = body.remove(IntakeFormat.KEY_ID);
    JsonNode id = key == null ? own : key; // a repeat must get the same envelopes
    JsonNode trace = body.remove(TraceHeaders.PARENT);
    FieldErrors errors = new FieldErrors();
    NewTask task =
        read(body, asOf(body, now), id == null ? ownCipher() : cipher(id.asString("")), errors);
    errors.raise();
    return trace == null
        ? task
        : task.withOptions(task.options().tracedBy(TraceHeaders.valid(trace.asString(""))));
  }

  /** A task that has expired on its way was in order when it was sent. It ends as expired. */
  private static Instant asOf(JsonNode body, Instant now) {
    Instant expires = OptionsBody.timestamp(body.path("options").path("expires"));
    return expires == null || expires.isAfter(now) ? now : expires.minusMillis(1);
  }

  private NewTask read(JsonNode body, Instant asOf, ArrivalCipher cipher, FieldErrors errors) {

    NewTaskBody call = binder.bind(body, NewTaskBody.class, errors);
    String name = name(call.task(), errors);
    List<JsonNode> args = Objects.requireNonNullElse(call.args(), List.of());
    Map<String, JsonNode> kwargs = Objects.requireNonNullElse(call.kwargs(), Map.of());
    TurnRule rule = flows.declared(name);
    String queue = name.equals(Signal.TASK) ? Signal.QUEUE : queue(call.queue(), errors);
    TaskOptions options =
        call.options() == null
            ? TaskOptions.NONE
            : labels.addTo(ignored.addTo(call.options().toOptions(asOf, errors)), errors);
    NewTask given = new NewTask(name, args, kwargs, queue, options);
    NewTask keyed =
        rule != null && options.flow().key().isEmpty() && rule.hidesKey(args, kwargs)
            ? given.with(cipher::open)
            : given;
    options =
        FlowOptions.completed(
            options,
            rule == null ? null : FlowOptions.declared(rule, given, cipher, errors),
            flows,
            errors);
    JsonNode sealed = cipher.call(body);
    NewTask task =
        compared(new NewTask(name, args, kwargs, queue, options).calling(sealed), given, cipher);
    FlowOptions.requireKeys(
        new NewTask(name, keyed.args(), keyed.kwargs(), queue, task.options()),
        rule,
        cipher,
        errors);
    requireNoChunkOfChunks(task, errors);
    JsonNode onFailure = call.options() == null ? null : call.options().onFailure();
    return onFailure == null ? task : followed(task, onFailure, cipher, errors);
  }

  /** Lets the store find the duplicates of a call whose arguments it gets encrypted. */
  private static NewTask compared(NewTask task, NewTask given, ArrivalCipher cipher) {
    Flow flow = task.options().flow();
    Flow.Uniqueness unique = flow.unique();
    if (unique == null || unique.key() != null) {
      return task;
    }
    if (task.values().noneMatch(Envelope::isIn) || task.values().anyMatch(cipher::spares)) {
      return task.withOptions(task.options().withFlow(flow.comparedBy(null, null)));
    }
    String name = task.task();
    Content clear = given.with(cipher::open).content(Json.forTrees());
    return task.withOptions(
        task.options()
            .withFlow(
                flow.comparedBy(
                    UniqueKeys.ofArguments(name, clear.compared(name)),
                    UniqueKeys.ofArguments(name, clear.identity(name)))));
  }

  private NewTask followed(NewTask task, JsonNode body, ArrivalCipher cipher, FieldErrors errors) {
    String pointer = "/options/onFailure";
    if (!body.isObject()
        || cipher.call(body).toString().length() > OptionRules.LONGEST_FOLLOW_UP
        || Stream.of("onFailure", "countdown", "eta", "expires")
            .anyMatch(body.path("options")::has)) {
      errors.add(
          pointer,
          "must be a task of at most %d characters, without countdown, eta, expires and onFailure"
              .formatted(OptionRules.LONGEST_FOLLOW_UP));
      return task;
    }
    FieldErrors its = new FieldErrors();
    NewTask call =
        read(
            body.has("queue") ? body : ((ObjectNode) body).deepCopy().put("queue", task.queue()),
            cipher,
            its);
    errors.addAll(pointer, its);
    TaskOptions options = call.options();
    JsonMapper json = JsonMapper.shared();
    FollowUp followUp =
        new FollowUp(
            call.task(),
            call.queue(),
            json.writeValueAsString(call.args()),
            json.writeValueAsString(call.kwargs()),
            options.priority(),
            options.softTimeLimit(),
            options.timeLimit(),
            options.maxRetries(),
            options.labels(),
            options.headers(),
            options.flow(),
            options.more());
    return task.withOptions(task.options().with(draft -> draft.onFailure = followUp));
  }

  /** The name of a group's task. The task runs in chunks, so it cannot be a chunk itself. */
  public static String itemsTask(@Nullable String task, FieldErrors errors) {
    String name = name(task, errors);
    if (CHUNKS.contains(name)) {
      errors.add("/task", "must be the task that runs each item, not " + name);
    }
    return name;
  }

  private static String name(@Nullable String name, FieldErrors errors) {
    if (name != null && !NAME.matcher(name).matches()) { // Bean Validation would cost each task
      errors.add("/task", OptionRules.NAME_RULE);
      return "";
    }
    if (OWN.equals(name) || PlanFormat.ERASE.equals(name)) {
      errors.add("/task", "must not be '" + name + "': that task is Warren's own");
    }
    return name == null ? "" : name;
  }

  /** A chunk of chunks would bypass the isolation and the limits of the innermost task. */
  private static void requireNoChunkOfChunks(NewTask task, FieldErrors errors) {
    if (!CHUNKS.contains(task.task())) {
      return;
    }
    JsonNode signature = task.kwargs().get("task");
    boolean isNamed = signature != null;
    if (!isNamed && !task.args().isEmpty()) {
      signature = task.args().get(0);
    }
    String inner = signature == null ? "" : signature.path("task").asString("");
    if (CHUNKS.contains(inner) || inner.equals(OWN) || inner.equals(PlanFormat.ERASE)) {
      errors.add(
          isNamed ? "/kwargs/task/task" : "/args/0/task",
          "must be the task that runs each item, not " + inner);
    }
  }

  /** The options of a group. */
  public TaskOptions options(String task, @Nullable OptionsBody options, FieldErrors errors) {
    if (options != null && options.onFailure() != null) {
      errors.add("/options/onFailure", "is only for a single task");
    }
    TaskOptions read =
        options == null
            ? TaskOptions.NONE
            : labels.addTo(ignored.addTo(options.toOptions(clock.instant(), errors)), errors);
    Flow.Uniqueness unique = read.flow().unique();
    if (read.flow().debounce() != null) {
      errors.add("/options/debounce", "is only for a single task");
    }
    if (unique != null && (unique.key() == null || unique.untilStarted())) {
      errors.add(
          "/options/unique",
          "must have a key for a group, which holds it until it has finished, or within a time");
    }
    TurnRule rule = flows.declared(task);
    return FlowOptions.completed(
        read, rule == null ? null : new Turn("", rule.limits()), flows, errors);
  }

  /**
   * Returns a function from the arguments of a group's item to its flow control, with the key and
   * the cost that its task declares. The function throws as {@link #read(JsonNode)}.
   */
  public Function<List<JsonNode>, Flow> ofItems(String task, TaskOptions group) {
    TurnRule rule = flows.declared(task);
    if (rule == null || (rule.parameter().isEmpty() && rule.cost().isEmpty())) {
      return _ -> group.flow();
    }
    ArrivalCipher cipher = ownCipher();
    return args -> {
      FieldErrors errors = new FieldErrors();
      Turn turn =
          FlowOptions.declared(rule, new NewTask(task, args, Map.of(), "", group), cipher, errors);
      TaskOptions options = FlowOptions.completed(group, turn, flows, errors);
      errors.raise();
      return options.flow();
    };
  }

  /** The queue's name. The error text lists the known queues, also for a wrong type. */
  public String queue(@Nullable JsonNode queue, FieldErrors errors) {
    if (queue == null) {
      return settings.defaultQueue();
    }
    if (!queue.isString() || !queues.accepts(queue.asString())) {
      errors.add(
          "/queue",
          "must be one of the queues that this producer knows (warren.queues.<name>.max-length): "
              + String.join(", ", queues.names()));
    }
    return queue.asString("");
  }
}
