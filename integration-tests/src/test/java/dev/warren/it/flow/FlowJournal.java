package dev.warren.it.flow;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Judges every run in the journal of {@link JournalWorker}. Task n follows task n - keys. The
 * campaign adds the lines {@code fault NAME} and {@code frozen PID}.
 */
final class FlowJournal {
  private record Run(String key, int number, String id, String worker) {
    static Run of(String[] words) {
      return new Run(words[1], Integer.parseInt(words[2]), words[3], words[4]);
    }
  }

  private FlowJournal() {}

  /** Returns each start that breaks the order or the limit, with the fault that came before it. */
  static List<String> breaches(List<String> lines, int keys, int limit) {
    List<String[]> entries = lines.stream().map(line -> line.split(" ", -1)).toList();
    Set<Run> ending =
        entries.stream()
            .filter(words -> words[0].equals("end"))
            .map(Run::of)
            .collect(Collectors.toSet());
    List<String> breaches = new ArrayList<>();
    Set<Run> running = new HashSet<>();
    Set<Integer> done = new HashSet<>();
    Map<String, Integer> latest = new HashMap<>();
    String fault = "no fault";
    for (String[] words : entries) {
      switch (words[0]) {
        case "fault" -> fault = words[1];
        case "frozen" -> running.removeIf(run -> run.worker.equals(words[1]));
        case "end" -> {
          running.remove(Run.of(words));
          done.add(Run.of(words).number);
        }
        case "begin" -> {
          Run run = Run.of(words);
          String start = "after %s, task %d began ".formatted(fault, run.number);
          int newest = latest.merge(run.key, run.number, Math::max);
          if (newest > run.number) {
            breaches.add(start + "behind its successor " + newest);
          } else if (run.number >= keys && !done.contains(run.number - keys)) {
            breaches.add(start + "before its predecessor had ended");
          }
          if (running.stream().anyMatch(other -> other.key.equals(run.key))) {
            breaches.add(start + "beside another run of its key");
          }
          if (running.size() >= limit) {
            breaches.add(start + "beyond the limit");
          }
          if (ending.contains(run)) { // else its worker was killed, and no line says when
            running.add(run);
          }
        }
        default -> {}
      }
    }
    return breaches;
  }
}
