package dev.warren.engine.durable;

import dev.warren.engine.task.StoredTask;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Verdict;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Cuts recorded steps to the size of an answer. */
final class StepPages {
  private static final int LARGEST_IN_AN_ANSWER = 128 * 1024;

  /** In characters, each of which takes at most three bytes of an answer. */
  private static final int SLICE = 128 * 1024;

  private StepPages() {}

  static StepAnswer paged(
      Verdict verdict, StepAnswer.@Nullable Grant grant, StepTables.StepPage page) {
    return new StepAnswer(
        verdict, grant, light(page.steps()), page.hasMore(), null, page.loose(), null);
  }

  /** Leaves large values out; the worker asks for them in slices. */
  static List<StepRecord> light(List<StepRecord> steps) {
    return steps.stream()
        .map(step -> StepRecord.bytes(step.value()) > LARGEST_IN_AN_ANSWER ? step.with("") : step)
        .toList();
  }

  static String value(StepTables tables, StoredTask task, StepRequest slice) {
    return tables
        .findStep(task.id(), slice.names().get(0))
        .map(step -> String.valueOf(step.value()))
        .orElse("");
  }

  static StepAnswer slice(Verdict verdict, String value, StepRequest request) {
    int from = Math.min(value.length(), Integer.parseInt(request.names().get(1)));
    int to = Math.min(value.length(), from + SLICE);
    if (to < value.length() && Character.isLowSurrogate(value.charAt(to))) {
      to--;
    }
    return new StepAnswer(verdict, null, List.of(), to < value.length(), value.substring(from, to));
  }
}
