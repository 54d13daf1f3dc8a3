package dev.warren.it.durable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Checks what the runs of {@link Saga} have written. */
final class SagaJournal {
  private record Run(int line, int attempt) {}

  private record Seen(int line, int attempt, String value) {}

  private final Map<String, Run> runs = new HashMap<>();
  private final Map<Run, String> displaced = new HashMap<>();
  private final Map<String, Seen> first = new HashMap<>();
  private final Map<Integer, List<String>> undone = new HashMap<>();
  private final List<String> violations = new ArrayList<>();
  private int begun;

  SagaJournal(List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      String[] words = lines.get(i).split(" ", -1);
      switch (words[0]) {
        case "run" -> runs.put(words[2], new Run(i, Integer.parseInt(words[3])));
        case "begin" -> begin(runs.get(words[2]), words[1] + " " + words[3]);
        case "saw" -> saw(runs.get(words[2]), words[1] + " " + words[3], i, words[4]);
        case "undo" ->
            undone
                .computeIfAbsent(Integer.parseInt(words[1]), task -> new ArrayList<>())
                .add(words[2]);
        default -> {}
      }
    }
  }

  /**
   * A run that froze between its claim and its first line may begin a step that its successor has
   * recorded. Its attempt is lower, or equal if the loss did not count. It never gets past that
   * step, because the store refuses its record.
   */
  private void begin(Run run, String step) {
    begun++;
    Seen recorded = first.get(step);
    if (recorded != null && recorded.line < run.line) {
      if (recorded.attempt < run.attempt) {
        beganAgain(run, step);
      } else {
        displaced.put(run, step);
      }
    }
  }

  private void saw(Run run, String step, int line, String value) {
    if (displaced.containsKey(run)) {
      beganAgain(run, displaced.remove(run));
    }
    if (!first
        .computeIfAbsent(step, name -> new Seen(line, run.attempt, value))
        .value
        .equals(value)) {
      violations.add("step " + step + " has another value in line " + (line + 1));
    }
  }

  private void beganAgain(Run run, String step) {
    violations.add("step " + step + " began again in the run of line " + (run.line + 1));
  }

  List<String> violations() {
    return violations;
  }

  /** The result that a task must have. */
  String result(int task) {
    Function<String, String> value = step -> first.get(task + " " + step).value;
    return value.apply("a")
        + value.apply("b")
        + value.apply("c")
        + task
        + value.apply("d")
        + value.apply("e");
  }

  /** The undo calls of a task, in the order of their first runs. */
  List<String> undone(int task) {
    return undone.getOrDefault(task, List.of()).stream().distinct().toList();
  }

  @Override
  public String toString() {
    return "%d runs, %d steps begun".formatted(runs.size(), begun);
  }
}
