package dev.warren.engine.durable;

import dev.warren.engine.task.StoredTask;
import dev.warren.wire.step.StepAnswer.Page;
import dev.warren.wire.step.StepAnswer.Slice;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest.ReadSlice;
import java.util.List;

/** Cuts recorded steps to the size of an answer. */
final class StepPages {
  private static final int LARGEST_IN_AN_ANSWER = 128 * 1024;

  /** In characters, each of which takes at most three bytes of an answer. */
  private static final int SLICE = 128 * 1024;

  private StepPages() {}

  static Page paged(boolean isCancelled, StepTables.StepPage page) {
    return new Page(isCancelled, light(page.steps()), page.hasMore(), page.loose());
  }

  /** Leaves large values out; the worker asks for them in slices. */
  static List<StepRecord> light(List<StepRecord> steps) {
    return steps.stream()
        .map(step -> StepRecord.bytes(step.value()) > LARGEST_IN_AN_ANSWER ? step.with("") : step)
        .toList();
  }

  static String value(StepTables tables, StoredTask task, ReadSlice slice) {
    return tables
        .findStep(task.id(), slice.step())
        .map(step -> String.valueOf(step.value()))
        .orElse("");
  }

  static Slice slice(boolean isCancelled, String value, ReadSlice request) {
    int from = Math.min(value.length(), request.offset());
    int to = Math.min(value.length(), from + SLICE);
    if (to < value.length() && Character.isLowSurrogate(value.charAt(to))) {
      to--;
    }
    return new Slice(isCancelled, value.substring(from, to), to < value.length());
  }
}
