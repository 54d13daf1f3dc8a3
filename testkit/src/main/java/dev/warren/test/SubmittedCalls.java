package dev.warren.test;

import dev.warren.TaskCall;
import dev.warren.test.rig.Transactions;
import dev.warren.wire.codec.ValueIdentity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The calls that a test has made, and the assertions about them. Thread-safe. */
final class SubmittedCalls {

  private static final int MOST_SHOWN = 20;

  private final JsonMapper json;
  private final List<AtomicReference<@Nullable TaskCall<?>>> calls =
      Collections.synchronizedList(new ArrayList<>());

  SubmittedCalls(JsonMapper json) {
    this.json = json;
  }

  /** A call that goes with a transaction counts until that is rolled back. */
  void add(TaskCall<?> call, boolean isTransactional) {
    AtomicReference<@Nullable TaskCall<?>> place = new AtomicReference<>(call);
    calls.add(place);
    if (isTransactional) {
      Transactions.whenOver(isCommitted -> place.set(isCommitted ? call : null));
    }
  }

  List<TaskCall<?>> all() {
    return List.copyOf(calls).stream()
        .<TaskCall<?>>mapMulti((place, each) -> Optional.ofNullable(place.get()).ifPresent(each))
        .toList();
  }

  /** Takes back the latest call with this task and these arguments. */
  void remove(TaskCall<?> call) {
    synchronized (calls) {
      for (int i = calls.size() - 1; i >= 0; i--) {
        TaskCall<?> known = calls.get(i).get();
        if (known != null && known.task().equals(call.task()) && known.args().equals(call.args())) {
          calls.remove(i);
          return;
        }
      }
    }
  }

  void clear() {
    calls.clear();
  }

  void assertSome(TaskCall<?> expected) {
    TaskCall<?> nearest =
        all().stream().min(Comparator.comparingInt(call -> distance(expected, call))).orElse(null);
    if (nearest == null || distance(expected, nearest) > 0) {
      throw failure(
          "no call is " + text(facts(expected)),
          nearest,
          nearest == null
              ? ""
              : "nearest; differs in " + String.join(", ", differences(expected, nearest)));
    }
  }

  void assertNone(@Nullable TaskCall<?> unwanted) {
    all().stream()
        .filter(call -> unwanted == null || distance(unwanted, call) == 0)
        .findFirst()
        .ifPresent(call -> {
          throw failure(
              unwanted == null ? "there are calls" : "a call is " + text(facts(unwanted)),
              call,
              "this one");
        });
  }

  private AssertionError failure(String what, @Nullable TaskCall<?> marked, String mark) {
    List<TaskCall<?>> all = all();
    StringBuilder text =
        new StringBuilder(what)
            .append(
                all.isEmpty()
                    ? "; nothing was submitted"
                    : "; %d were submitted:".formatted(all.size()));
    for (int i = 0; i < all.size(); i++) {
      boolean isMarked = i == all.indexOf(marked);
      if (i < MOST_SHOWN || isMarked) {
        text.append("\n  ")
            .append(text(facts(all.get(i))))
            .append(isMarked ? "   <-- " + mark : "");
      }
    }
    return new AssertionError(text.toString());
  }

  private int distance(TaskCall<?> expected, TaskCall<?> call) {
    List<String> differences = differences(expected, call);
    return differences.size() + (differences.contains("task") ? 100 : 0);
  }

  /** An option that the expected call does not have may be anything. */
  private List<String> differences(TaskCall<?> expected, TaskCall<?> call) {
    Map<String, String> actual = facts(call);
    return facts(expected).entrySet().stream()
        .filter(fact -> !fact.getValue().equals(actual.get(fact.getKey())))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Values are compared as they travel. */
  private Map<String, String> facts(TaskCall<?> call) {
    Map<String, @Nullable Object> facts = new LinkedHashMap<>();
    facts.put("task", call.task().name());
    facts.put("args", plain(call.args()));
    facts.put("kwargs", plain(call.kwargs()));
    facts.put("queue", call.queue());
    facts.put("countdown", call.countdown());
    facts.put("eta", call.eta());
    facts.put("expires", call.expires());
    facts.put("priority", call.priority());
    facts.put("softTimeLimit", call.softTimeLimit());
    facts.put("timeLimit", call.timeLimit());
    facts.put("id", call.id());
    facts.put("idempotencyKey", call.idempotencyKey());
    facts.put("onFailure", call.followUp() == null ? null : text(facts(call.followUp())));
    call.headers().forEach((name, value) -> facts.put("header " + name, value));
    call.storedOptions().forEach((name, value) -> facts.put(name, plain(value)));
    Map<String, String> texts = new LinkedHashMap<>();
    facts.forEach((name, value) ->
        Optional.ofNullable(value).ifPresent(given -> texts.put(name, given.toString())));
    return texts;
  }

  private String plain(Object value) {
    try {
      return ValueIdentity.text(ValueIdentity.ofObject(value, json));
    } catch (JacksonException e) {
      return "(not JSON: " + e.getOriginalMessage() + ")";
    }
  }

  private static String text(Map<String, String> facts) {
    Map<String, String> rest = new LinkedHashMap<>(facts);
    rest.remove("kwargs", "{}");
    return rest.remove("task") + rest.remove("args") + (rest.isEmpty() ? "" : " " + rest);
  }
}
