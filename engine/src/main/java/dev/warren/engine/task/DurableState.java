package dev.warren.engine.task;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.wire.step.CodeVersion;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a durable task keeps from run to run. The store has this record as JSON, so its components
 * are only ever added to.
 *
 * @param code of the last run; null for a workflow, and before the first run
 * @param round how often the task has continued as another call, or was resumed from a step; of an
 *     undo, how often it was held
 * @param retriesBefore how many of its retries came before the last new step
 * @param heldBy the builds that have held it since then, and those whose failed children it was
 *     resumed for
 * @param skipsUndo whether an operator has failed it without its undo
 * @param origin null while all steps are from the build of {@code code}
 */
public record DurableState(
    @Nullable CodeVersion code,
    int round,
    int retriesBefore,
    List<String> heldBy,
    List<String> warnings,
    boolean skipsUndo,
    TaskStory story,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable StepOrigin origin) {
  public static final DurableState NONE =
      new DurableState(null, 0, 0, List.of(), List.of(), false, TaskStory.NONE, null);

  private static final int MOST_BUILDS = 20;
  private static final int MOST_WARNINGS = 5;

  /**
   * The builds that have recorded a task's steps.
   *
   * @param build of the last run; null if it is unknown
   * @param firstVersion of the oldest step. The census finds it in the JSON by this name
   */
  public record StepOrigin(@Nullable String build, @Nullable String firstVersion) {}

  public DurableState {
    story = Objects.requireNonNullElse(story, TaskStory.NONE);
  }

  public static DurableState read(@Nullable String text) {
    return text == null ? NONE : JsonMapper.shared().readValue(text, DurableState.class);
  }

  public @Nullable String text() {
    return equals(NONE) ? null : JsonMapper.shared().writeValueAsString(this);
  }

  /** Whether a method with steps has run the task, so only that or an operator can fail it. */
  public boolean holdsFailures() {
    return code != null && code.isStrict();
  }

  public @Nullable String application() {
    return code == null ? null : code.application();
  }

  public @Nullable String version() {
    return code == null ? null : code.version();
  }

  /** Returns the origin of the steps, also if one build has recorded them all. */
  public StepOrigin stepOrigin() {
    return origin != null ? origin : new StepOrigin(code == null ? null : code.build(), version());
  }

  public DurableState runBy(@Nullable CodeVersion other, boolean hasSteps) {
    String build = other == null ? null : other.build();
    StepOrigin before = stepOrigin();
    StepOrigin next =
        Objects.equals(build, before.build) ? origin : new StepOrigin(build, before.firstVersion);
    return new DurableState(
        other, round, retriesBefore, heldBy, warnings, skipsUndo, story, hasSteps ? next : null);
  }

  /** Returns the state of a retry that keeps the steps of an earlier task. */
  public DurableState withStepsOf(DurableState earlier) {
    return new DurableState(
        code, round, retriesBefore, heldBy, warnings, skipsUndo, story, earlier.stepOrigin());
  }

  /** After a new step of a task that has had this many retries. */
  public DurableState advanced(int retries) {
    return new DurableState(code, round, retries, List.of(), warnings, skipsUndo, story, origin);
  }

  /** The task gets its retries anew. */
  public DurableState resumed(int retries) {
    return new DurableState(code, round, retries, heldBy, warnings, skipsUndo, story, origin);
  }

  /** The build of the last run has held the task. */
  public DurableState held() {
    return code == null ? this : alsoHeldBy(List.of(code.build()));
  }

  public DurableState alsoHeldBy(List<String> builds) {
    return new DurableState(
        code,
        round,
        retriesBefore,
        latest(heldBy, builds, MOST_BUILDS),
        warnings,
        skipsUndo,
        story,
        origin);
  }

  /** Gives the children that start again new ids, and the repeated stepOnce new markers. */
  public DurableState nextRound() {
    return new DurableState(
        code, round + 1, retriesBefore, heldBy, warnings, skipsUndo, story, origin);
  }

  public DurableState warned(List<String> more) {
    List<String> brief =
        more.stream()
            .map(text -> TaskStateMachine.shortened(text, TaskStateMachine.LONGEST_NOTE))
            .toList();
    return new DurableState(
        code,
        round,
        retriesBefore,
        heldBy,
        latest(warnings, brief, MOST_WARNINGS),
        skipsUndo,
        story,
        origin);
  }

  public DurableState continued(int retries) {
    return new DurableState(
        code, round + 1, retries, List.of(), warnings, skipsUndo, story.continued(), null);
  }

  public DurableState with(TaskStory other) {
    return new DurableState(code, round, retriesBefore, heldBy, warnings, skipsUndo, other, origin);
  }

  public DurableState withoutUndo() {
    return new DurableState(code, round, retriesBefore, heldBy, warnings, true, story, origin);
  }

  private static List<String> latest(List<String> known, List<String> more, int most) {
    List<String> all = Stream.concat(known.stream(), more.stream()).distinct().toList();
    return all.subList(Math.max(0, all.size() - most), all.size());
  }
}
