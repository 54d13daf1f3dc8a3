package dev.warren.worker.settle;

import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.Decoded;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.StringNode;

/**
 * Reads the tasks in the signature of a group, chain or chord, with the options that they inherit
 * from it.
 *
 * @see <a href="https://github.com/celery/celery/blob/main/celery/canvas.py">canvas.py</a>
 */
final class GroupMembers {

  private static final String TASK_ID = "task_id";
  private static final String GROUP_ID = "group_id";
  private static final String GROUP_INDEX = "group_index";
  private static final String LINK = "link";
  private static final String LINK_ERROR = "link_error";
  private static final String CHORD = "chord";
  private static final String CHAIN = "chain";

  /** Options that apply to the group, chain or chord itself. */
  private static final Set<String> ITS_OWN =
      Set.of(TASK_ID, GROUP_ID, GROUP_INDEX, LINK, LINK_ERROR, CHORD, CHAIN);

  private GroupMembers() {}

  /** Whether an option applies to the whole signature, and not to its tasks. */
  static boolean isItsOwn(String option) {
    return ITS_OWN.contains(option);
  }

  /**
   * The tasks of a group. Each has the group's options, the group's id and an index.
   *
   * @param otherwise the id to use if the group has none
   */
  static List<Signature> ofGroup(Signature group, String otherwise) {
    Object given = group.options().get(TASK_ID);
    JsonNode id =
        given instanceof JsonNode node && node.isString() ? node : StringNode.valueOf(otherwise);
    List<Signature> tasks = new ArrayList<>();
    for (Signature task : of(group)) {
      Map<String, @Nullable Object> options = merged(task, group);
      options.putIfAbsent(GROUP_ID, id);
      options.put(GROUP_INDEX, IntNode.valueOf(tasks.size()));
      tasks.add(with(task, options));
    }
    return tasks;
  }

  /**
   * The steps of a chain. The first step gets the chain's options. The last step gets the chain's
   * id, its place in a group and its callbacks. All steps get the errbacks, which run whichever
   * step fails.
   */
  static List<Signature> ofChain(Signature chain) {
    List<Signature> steps = new ArrayList<>(of(chain));
    int last = steps.size() - 1;
    for (int i = 0; i <= last; i++) {
      Signature step = steps.get(i);
      Map<String, @Nullable Object> options =
          i == 0 ? merged(step, chain) : new LinkedHashMap<>(step.options());
      add(LINK_ERROR, chain, options);
      if (i == last) {
        inherit(chain, options);
      }
      steps.set(i, with(step, options));
    }
    return steps;
  }

  /**
   * Adds the options that the last task inherits: the id, the place in a group, and the callbacks.
   */
  private static void inherit(Signature whole, Map<String, @Nullable Object> options) {
    add(LINK, whole, options);
    for (String name : List.of(TASK_ID, GROUP_ID, GROUP_INDEX, CHORD)) {
      if (whole.options().get(name) != null) {
        options.putIfAbsent(name, whole.options().get(name));
      }
    }
  }

  /** The tasks as written in the signature; for a chord, the header without the callback. */
  static List<Signature> of(Signature signature) {
    List<Signature> members = new ArrayList<>();
    if (signature.kwargs().get(signature.isChord() ? "header" : "tasks")
        instanceof JsonNode tasks) {
      if (tasks.isObject()) { // a single task, which may be a group
        return List.of(read(tasks));
      }
      tasks.forEach(task -> members.add(read(task)));
    }
    return members;
  }

  /**
   * The follow-up steps in a signature's own options, the next step last. Celery's clients put the
   * steps after a chord there.
   */
  static List<Signature> chainOf(Signature signature) {
    List<Signature> chain = new ArrayList<>();
    if (signature.options().get(CHAIN) instanceof JsonNode steps) {
      steps.forEach(step -> chain.add(read(step)));
    }
    return chain;
  }

  /** The same signature without follow-up steps in its own options. */
  static Signature withoutChain(Signature signature) {
    Map<String, @Nullable Object> options = new LinkedHashMap<>(signature.options());
    options.remove(CHAIN);
    return with(signature, options);
  }

  /** The callback of a chord, with the chord's options, place in a group and callbacks. */
  static Signature bodyOf(Signature chord) {
    if (!(chord.kwargs().get("body") instanceof JsonNode body)) {
      throw new IllegalStateException("a chord has no body"); // the signature was read before
    }
    Signature callback = read(body);
    Map<String, @Nullable Object> options = merged(callback, chord);
    add(LINK_ERROR, chord, options);
    inherit(chord, options);
    return with(callback, options);
  }

  private static Signature read(JsonNode signature) {
    Decoded<Signature> read = WireFormat.readSignature(signature);
    if (read.value() == null) {
      throw new IllegalStateException(read.detail()); // the signature was read before
    }
    return read.value();
  }

  private static Map<String, @Nullable Object> merged(Signature task, Signature whole) {
    Map<String, @Nullable Object> options = new LinkedHashMap<>(task.options());
    whole
        .options()
        .forEach((name, value) -> {
          if (!ITS_OWN.contains(name) && value instanceof JsonNode node && !node.isNull()) {
            options.put(name, value);
          }
        });
    return options;
  }

  private static void add(String name, Signature from, Map<String, @Nullable Object> options) {
    if (from.options().get(name) instanceof JsonNode more && !more.isNull() && !more.isEmpty()) {
      ArrayNode all = JsonNodeFactory.instance.arrayNode();
      addTo(all, options.get(name));
      addTo(all, more);
      options.put(name, all);
    }
  }

  private static void addTo(ArrayNode all, @Nullable Object some) {
    if (some instanceof ArrayNode several) {
      all.addAll(several);
    } else if (some instanceof JsonNode one && one.isObject()) {
      all.add(one);
    }
  }

  /** The same signature with other options. */
  static Signature with(Signature task, Map<String, @Nullable Object> options) {
    return new Signature(
        task.task(), task.args(), task.kwargs(), options, task.subtask_type(), task.immutable());
  }
}
