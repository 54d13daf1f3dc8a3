package dev.warren.engine.accept;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.WarrenSettings;
import dev.warren.engine.TaskStore;
import dev.warren.engine.TickingClock;
import dev.warren.engine.durable.PlanMachine;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.wire.RefusalException;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Each way that makes a task applies an option, or refuses it. None drops it. */
class OptionsOnEveryWayTest {
  /** Two values of each option. A new option needs a line here. */
  private static final Map<String, List<String>> VALUES =
      Map.ofEntries(
          entry("countdown", List.of("10", "20")),
          entry("eta", List.of("'2026-12-01T00:00:00Z'", "'2026-12-02T00:00:00Z'")),
          entry("expires", List.of("100", "200")),
          entry("priority", List.of("1", "2")),
          entry("softTimeLimit", List.of("1", "2")),
          entry("timeLimit", List.of("3", "4")),
          entry("maxRetries", List.of("1", "2")),
          entry("retryDelay", List.of("1", "2")),
          entry("labels", List.of("{'a':'1'}", "{'a':'2'}")),
          entry("headers", List.of("{'a':'1'}", "{'a':'2'}")),
          entry("onFailure", List.of("{'task':'a'}", "{'task':'b'}")),
          entry("key", List.of("'a'", "'b'")),
          entry("cost", List.of("2", "3")),
          entry("weight", List.of("2", "3")),
          entry("inOrder", List.of("true,'key':'k'", "'strict','key':'k'")),
          entry("limits", List.of("'a'", "'b'")),
          entry("unique", List.of("'a'", "'b'")),
          entry("debounce", List.of("{'key':'a','quiet':1}", "{'key':'b','quiet':1}")));

  /** A task that runs again starts now. */
  private static final Set<String> OF_THE_FIRST_START =
      Set.of("countdown", "eta", "expires", "debounce");

  /** These belong to the workflow's own task, which takes turns and ends as any other does. */
  private static final Set<String> OF_A_WORKFLOW_ITSELF =
      Set.of(
          "countdown",
          "eta",
          "expires",
          "onFailure",
          "key",
          "weight",
          "inOrder",
          "unique",
          "debounce");

  enum Way {
    TASK,
    GROUP,
    FOLLOW_UP,
    CHILD,
    MEMBER_OF_A_WORKFLOW,
    RETRY,
    REFUSED_CALL
  }

  private static final TaskStore STORE = StoreFixture.memory();

  private final TickingClock clock = new TickingClock();
  private final TaskReader reader = RequestFixture.tasks(WarrenSettings.defaults(), clock);

  @Test
  void theTableHasEveryOption() {
    assertThat(VALUES.keySet()).isEqualTo(RequestBinder.names(OptionsBody.class));
  }

  @ParameterizedTest
  @EnumSource
  void anOptionChangesTheTaskOrIsRefused(Way way) {
    Set<String> exempt =
        switch (way) {
          case RETRY -> OF_THE_FIRST_START;
          case MEMBER_OF_A_WORKFLOW -> OF_A_WORKFLOW_ITSELF;
          default -> Set.of();
        };

    assertThat(VALUES.keySet().stream().filter(option -> isDropped(way, option)))
        .containsExactlyInAnyOrderElementsOf(exempt);
  }

  private boolean isDropped(Way way, String option) {
    try {
      return VALUES.get(option).stream()
              .map(value -> made(way, "'%s':%s".formatted(option, value)))
              .distinct()
              .count()
          == 1;
    } catch (RefusalException | IllegalArgumentException refused) {
      return false;
    }
  }

  private TaskOptions made(Way way, String options) {
    ObjectNode call = json("{'task':'t','options':{%s}}".formatted(options));
    return switch (way) {
      case TASK -> reader.read(call).options();
      case GROUP -> {
        FieldErrors errors = new FieldErrors();
        TaskOptions read =
            reader.options(
                "t",
                RequestFixture.BINDER.bind(call.path("options"), OptionsBody.class, errors),
                errors);
        errors.raise();
        yield read;
      }
      case FOLLOW_UP -> {
        StoredTask failed =
            stored(json("{'task':'t','options':{'onFailure':%s}}".formatted(call)), new UUID(0, 0));
        yield failed.options().onFailure().after(failed, clock.instant()).task().options();
      }
      case CHILD -> member(json("{'task':'warren.workflow'}"), call);
      case MEMBER_OF_A_WORKFLOW ->
          member(call.put("task", PlanFormat.WORKFLOW), json("{'task':'t'}"));
      case RETRY -> Resubmission.options(stored(call, new UUID(0, 0)));
      case REFUSED_CALL -> reader.validOptions(call.put("task", "no name"), clock.instant());
    };
  }

  /** The options that the engine gives to the only member of a workflow. */
  private TaskOptions member(ObjectNode workflow, ObjectNode member) {
    StoredTask parent = stored(workflow, UUID.randomUUID());
    STORE.database.write(() ->
        STORE.inserts.insertUnsifted(
            List.of(NewRow.due(parent, "[{\"call\":" + member + "}]", "{}"))));
    TaskUpdate end =
        STORE.steps.write(
            clock.instant(),
            tables ->
                new PlanMachine(
                        tables,
                        (id, entry, now) -> NewRow.due(stored(entry, id), "[]", "{}"),
                        clock.instant())
                    .advance(parent.id(), queue -> List.of()));
    if (end != null) {
      throw new IllegalArgumentException(end.error().message());
    }
    return STORE.find(StepRecord.childId(parent.scope(), "1")).orElseThrow().options();
  }

  private StoredTask stored(ObjectNode call, UUID id) {
    NewTask task = reader.read(call);
    return StoredTask.submitted(
        id, task.task(), task.queue(), task.options(), clock.instant(), null);
  }

  private static ObjectNode json(String text) {
    return (ObjectNode) JsonMapper.shared().readTree(text.replace('\'', '"'));
  }

  @Test
  void aMemberThatWouldWaitForTheOrderedKeyOfItsWorkflowIsRefused() {
    String call = "{'task':'%s','options':{'key':'a','inOrder':true}}";

    assertThatThrownBy(
            () -> member(json(call.formatted(PlanFormat.WORKFLOW)), json(call.formatted("t"))))
        .hasMessageContaining("wait for ever");
  }

  @Test
  void aRefusedCallKeepsAllButItsWrongOptions() {
    TaskOptions kept =
        reader.validOptions(
            json(
                "{'task':'t','options':{'key':'a','inOrder':'strict','weight':0,'headers':{'tenant':'7'},'labels':{'empty':'','order':'7'}}}"),
            clock.instant());

    assertThat(kept)
        .isEqualTo(
            made(
                Way.TASK,
                "'key':'a','inOrder':'strict','headers':{'tenant':'7'},'labels':{'order':'7'}"));
  }
}
