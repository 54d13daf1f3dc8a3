package dev.warren.worker.execute;

import dev.warren.worker.Steps;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ForkJoinTask;
import java.util.stream.Stream;

/**
 * Where a task's code calls for a step.
 *
 * @param job the frames of the job that its thread works on, the outermost first
 * @param isLoose whether threads decide when this call comes, and not the code alone
 */
record CallSite(Thread thread, List<StackFrame> job, boolean isLoose) {
  private static final String POOLS = "java.util.concurrent.";
  private static final Set<String> OWN =
      Set.of(
          CallSite.class.getName(),
          StepJournal.class.getName(),
          RunningSteps.class.getName(),
          RunningTask.class.getName(),
          Steps.class.getName());

  /**
   * @param own the thread on which the task's method was called
   */
  static CallSite here(Thread own) {
    List<StackFrame> all =
        StackWalker.getInstance()
            .walk(
                frames ->
                    frames
                        .takeWhile(
                            frame -> !frame.getClassName().equals(DurableMethod.class.getName()))
                        .toList());
    List<StackFrame> job =
        new ArrayList<>(
            all.stream()
                .dropWhile(frame -> isOwn(frame.getClassName()))
                .takeWhile(frame -> !frame.getClassName().startsWith(POOLS))
                .toList());
    Collections.reverse(job);
    Thread thread = Thread.currentThread();
    // A parallel stream also works on its caller's thread.
    return new CallSite(
        thread,
        job,
        !thread.equals(own)
            || all.stream()
                .anyMatch(frame -> frame.getClassName().equals(ForkJoinTask.class.getName())));
  }

  private static boolean isOwn(String type) {
    int nested = type.indexOf('$');
    return OWN.contains(nested < 0 ? type : type.substring(0, nested));
  }

  /**
   * Whether the code that gets here has gone on from an earlier call. A pool's thread that begins
   * its next job has not: it is in another method, or no further in the same one.
   */
  boolean follows(CallSite earlier) {
    if (!isLoose) {
      return true;
    }
    for (int i = 0;
        thread.equals(earlier.thread) && i < Math.min(job.size(), earlier.job.size());
        i++) {
      StackFrame now = job.get(i);
      StackFrame before = earlier.job.get(i);
      if (!now.getClassName().equals(before.getClassName())
          || !now.getMethodName().equals(before.getMethodName())) {
        return false;
      }
      if (now.getByteCodeIndex() != before.getByteCodeIndex()) {
        return now.getByteCodeIndex() > before.getByteCodeIndex();
      }
    }
    return false;
  }

  /** Whether another thread made this call, and may not have finished its job. */
  boolean isRunningInOtherThread() {
    return !job.isEmpty()
        && !thread.equals(Thread.currentThread())
        && Stream.of(thread.getStackTrace()).anyMatch(now -> isSameMethod(now, job.get(0)));
  }

  /**
   * Whether the thread is still in the method that made this call, or further down in one of its
   * callers. A wrapper that runs the pool's next job is neither.
   */
  boolean isInSameJob() {
    return Stream.of(thread.getStackTrace())
        .anyMatch(
            now ->
                isSameMethod(now, job.get(job.size() - 1))
                    ? now.getLineNumber() >= lastLineIn(now)
                    : now.getLineNumber() > lastLineIn(now));
  }

  private int lastLineIn(StackTraceElement method) {
    return job.stream()
        .filter(then -> isSameMethod(method, then))
        .mapToInt(StackFrame::getLineNumber)
        .max()
        .orElse(Integer.MAX_VALUE);
  }

  private static boolean isSameMethod(StackTraceElement now, StackFrame then) {
    return now.getClassName().equals(then.getClassName())
        && now.getMethodName().equals(then.getMethodName());
  }

  /** The line of the call, as in a stack trace. */
  String line() {
    return job.isEmpty()
        ? "an unknown line"
        : job.get(job.size() - 1).toStackTraceElement().toString();
  }
}
