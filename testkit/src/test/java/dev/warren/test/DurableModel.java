package dev.warren.test;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the rules of durable tasks say that a program does. */
final class DurableModel {
  enum Kind {
    STEP,
    INNER_UNDO,
    UNDO_BEHIND,
    THREAD,
    CHILD,
    SLEEP,
    UNDO_BEHIND_WAIT,
    CATCH,
    RETHROW,
    FINALLY,
    WRAP_WITHOUT_CAUSE
  }

  /** A call, or a try block with its handler. */
  record Node(Kind kind, String name, List<Node> body, List<Node> handler) {}

  enum End {
    SUCCEEDED,
    HELD,
    NEEDS_CHOICE,
    CANCELLED
  }

  private enum State {
    DONE,
    DONE_WITH_UNDO,
    FAILED,
    AGAIN
  }

  /** A failure, with the number of steps up to it; or anything else, without a step. */
  private record Thrown(String step, int place) {}

  private static final Thrown NOTHING = new Thrown("", 0);
  private static final Thrown CANCEL = new Thrown("", -1);
  private static final Thrown OWN = new Thrown("", -2);

  /** Stands among the broken steps for an exception at the end of the program. */
  static final String BUG = "bug";

  final List<String> effects = new ArrayList<>();
  List<String> broken = List.of();
  String cancelAfter = "";
  final Set<String> keysInDoubt = new HashSet<>(); // only these steps may ask about their keys
  private boolean isUndecided;
  private final Map<String, State> steps = new LinkedHashMap<>(); // in the order of recording
  private final List<Node> asked = new ArrayList<>(); // by this run

  boolean isUndecided() {
    return isUndecided;
  }

  /** Runs the program after a repair, which counts once for each recorded failure. */
  End run(List<Node> program, boolean keepsLaterSteps) {
    Set<String> kept = keepsLaterSteps ? Set.copyOf(steps.keySet()) : Set.of();
    Set<String> covered = new HashSet<>(named(State.FAILED));
    isUndecided = false;
    while (true) {
      asked.clear();
      Thrown thrown = run(program);
      if (thrown.equals(OWN) || (thrown.equals(NOTHING) && broken.contains(BUG))) {
        return End.HELD;
      }
      if (thrown.step.isEmpty()) {
        return thrown.equals(CANCEL) ? End.CANCELLED : End.SUCCEEDED;
      }
      steps.put(thrown.step, State.AGAIN);
      List<String> later = asked.stream().skip(thrown.place).map(Node::name).toList();
      if (!covered.remove(thrown.step) || !kept.containsAll(later)) {
        isUndecided = !later.isEmpty();
        return isUndecided ? End.NEEDS_CHOICE : End.HELD;
      }
    }
  }

  private Thrown run(List<Node> block) {
    Thrown thrown = NOTHING;
    for (int i = 0; i < block.size() && thrown.equals(NOTHING); i++) {
      thrown = block.get(i).body.isEmpty() ? call(block.get(i)) : attempt(block.get(i));
    }
    return thrown;
  }

  private Thrown attempt(Node node) {
    Thrown first = run(node.body);
    if (first.equals(CANCEL) || (first.equals(NOTHING) && node.kind != Kind.FINALLY)) {
      return first;
    }
    Thrown second = run(node.handler);
    first = node.kind == Kind.WRAP_WITHOUT_CAUSE ? OWN : first;
    return second.equals(NOTHING) && node.kind != Kind.CATCH ? first : second;
  }

  private Thrown call(Node node) {
    if (node.kind != Kind.SLEEP) {
      asked.add(node);
    }
    boolean runs = steps.getOrDefault(node.name, State.AGAIN) == State.AGAIN;
    if (runs && broken.contains(node.name)) {
      steps.put(node.name, State.FAILED);
    } else if (runs) {
      boolean hasUndo = node.kind != Kind.STEP && node.kind != Kind.SLEEP;
      steps.put(node.name, hasUndo ? State.DONE_WITH_UNDO : State.DONE);
      effects.addAll(node.kind == Kind.SLEEP ? List.of() : List.of(node.name));
    }
    if (steps.get(node.name) == State.FAILED) {
      return new Thrown(node.name, asked.size());
    }
    return runs && node.name.equals(cancelAfter) ? CANCEL : NOTHING;
  }

  /** Drops a step, and all that was first recorded later. */
  void dropFrom(String step) {
    List<String> names = List.copyOf(steps.keySet());
    names.subList(names.indexOf(step), names.size()).forEach(steps::remove);
  }

  /** Returns the steps that are undone now. If there are any, a retry begins anew. */
  List<String> undo() {
    List<String> undone = named(State.DONE_WITH_UNDO);
    if (!undone.isEmpty()) {
      keysInDoubt.addAll(named(State.FAILED));
      keysInDoubt.addAll(named(State.AGAIN));
      steps.clear();
      isUndecided = false;
    }
    return undone;
  }

  private List<String> named(State state) {
    return steps.keySet().stream().filter(name -> steps.get(name) == state).toList();
  }
}
