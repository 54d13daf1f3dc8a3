package dev.warren.engine.durable;

import dev.warren.engine.db.Database;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilter.Exact;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.search.TaskWalk;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.ScheduledTick;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.schedule.Hash;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Granted;
import dev.warren.wire.step.StepAnswer.Released;
import dev.warren.wire.step.StepRequest.ReadPage;
import dev.warren.wire.step.StepRequest.ReadSlice;
import dev.warren.wire.step.Unfinished;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Shows the unfinished tasks and their steps to a rehearsal. It only reads. Thread-safe; blocks,
 * and throws {@link dev.warren.engine.db.StoreUnavailableException}.
 */
public record UnfinishedTasks(Database database, StepStore store, Clock clock) {
  /** Begins the cursors of the second walk. A workflow of any queue may call the rehearsed ones. */
  private static final String WORKFLOWS = "workflows:";

  private static final int PAGE = 500;
  private static final int PAGE_WORKFLOWS = 100;
  private static final int PAGE_CHARACTERS = 128 * 1024;
  private static final int CHARACTERS_AROUND_A_TASK = 200;
  private static final int LONGEST_ARGUMENTS = 8 * 1024;
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");
  private static final Set<TaskState> STATES =
      Stream.of(TaskState.values())
          .filter(state -> !state.isFinished())
          .collect(Collectors.toSet());

  /**
   * Returns the next tasks of some queues that workers run, from new to old. The calls that
   * workflows plan for these queues follow.
   *
   * @param cursor empty for the first page
   * @throws IllegalArgumentException if it is no cursor, or there is no queue
   */
  public Unfinished page(List<String> queues, String cursor) {
    if (queues.isEmpty()) {
      throw new IllegalArgumentException("a rehearsal needs a queue");
    }
    if (cursor.startsWith(WORKFLOWS)) {
      Place from = place(cursor.substring(WORKFLOWS.length()));
      return database.read(() -> planned(queues, from));
    }
    Exact[] names = queues.stream().map(Exact::new).toArray(Exact[]::new);
    TaskFilter filter = TaskFilter.ALL.and(TaskFilter.Field.QUEUE, names);
    Place before = place(cursor);
    return database.read(() -> page(new TaskWalk(database).step(STATES, filter, "", before, PAGE)));
  }

  private static String cursor(Place place) {
    return place.submittedAt() + " " + place.id();
  }

  private Place place(String cursor) {
    if (cursor.isEmpty()) {
      return Place.upTo(clock.instant());
    }
    String[] parts = cursor.split(" ", -1);
    try {
      return new Place(Instant.parse(parts[0]), UUID.fromString(parts[parts.length - 1]));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("that is no cursor of a rehearsal", e);
    }
  }

  private Unfinished page(FoundTasks found) {
    List<StoredTask> tasks =
        found.tasks().stream().filter(task -> !PlanFormat.is(task.task())).toList();
    Map<UUID, Content> arguments = arguments(tasks.stream().map(StoredTask::id).toList());
    Map<UUID, Set<String>> steps =
        steps(tasks.stream().filter(task -> task.steps().isDurable()).map(StoredTask::id).toList());
    List<Unfinished.Call> calls = new ArrayList<>();
    Place next = found.next();
    int characters = 0;
    for (StoredTask task : tasks) {
      Set<String> its = steps.get(task.id());
      DurableState durable = task.steps().durable();
      StepState.Wait wait = task.waitsFor();
      List<String> signals =
          wait == null ? List.of() : wait.awaitedSignals().stream().sorted().toList();
      Unfinished.Call call =
          new Unfinished.Call(
              task.id(),
              task.task(),
              both(task, arguments.get(task.id())),
              headers(task),
              durable.application(),
              task.isHeld() || task.state() == TaskState.RETRYING,
              its == null ? null : Hash.of(task.task() + durable.code() + its + signals).hex(),
              signals);
      calls.add(call);
      characters +=
          CHARACTERS_AROUND_A_TASK
              + call.arguments().length()
              + signals.toString().length()
              + String.valueOf(call.headers()).length();
      if (characters > PAGE_CHARACTERS) {
        next = Place.of(task);
        break;
      }
    }
    return new Unfinished(calls, next == null ? WORKFLOWS : cursor(next), List.of());
  }

  private Unfinished planned(List<String> queues, Place before) {
    FoundTasks found =
        new TaskWalk(database)
            .step(
                STATES,
                TaskFilter.ALL,
                " and task = '" + PlanFormat.WORKFLOW + "'",
                before,
                PAGE_WORKFLOWS);
    StepTables tables = store.rows(Instant.EPOCH);
    List<Unfinished.Planned> planned = new ArrayList<>();
    Place next = found.next();
    int characters = 0;
    for (StoredTask workflow : found.tasks()) {
      JsonNode plan = ExactJson.read(tables.content(workflow.id()).map(Content::args).orElse("[]"));
      Set<String> seen = new HashSet<>();
      for (Member member : members(plan, workflow.queue(), tables.outline(workflow.id()).size())) {
        if (queues.contains(member.queue) && seen.add(member.task() + member.takesResult)) {
          String arguments = characters > 2 * PAGE_CHARACTERS ? "" : member.arguments();
          characters += CHARACTERS_AROUND_A_TASK + arguments.length();
          var call =
              new Unfinished.Call(
                  workflow.id(),
                  member.task(),
                  arguments,
                  headers(workflow),
                  null,
                  false,
                  null,
                  List.of());
          planned.add(new Unfinished.Planned(call, member.takesResult));
        }
      }
      if (characters > PAGE_CHARACTERS) {
        next = Place.of(workflow);
        break;
      }
    }
    return new Unfinished(List.of(), next == null ? null : WORKFLOWS + cursor(next), planned);
  }

  /** A call in a plan. */
  record Member(JsonNode call, String queue, boolean takesResult) {
    String task() {
      return call.path("task").asString("");
    }

    String arguments() {
      ArrayNode both = JsonNodeFactory.instance.arrayNode();
      ArrayNode args = both.addArray();
      (takesResult ? args.addNull() : args).addAll(call.path("args").values());
      String text = ExactJson.write(both.add(call.get("kwargs")));
      return text.length() > LONGEST_ARGUMENTS ? "" : text;
    }
  }

  /**
   * Returns the calls that workers run for a plan and its inner workflows, without those that have
   * begun.
   */
  static List<Member> members(JsonNode plan, String queue, int begun) {
    List<Member> members = new ArrayList<>();
    int number = 0;
    for (JsonNode stage : plan) {
      for (JsonNode call : stage.has("call") ? List.of(stage.path("call")) : stage.path("calls")) {
        if (++number <= begun) {
          continue;
        }
        Member member =
            new Member(
                call, call.path("queue").stringValue(queue), stage.path("takes").asBoolean(false));
        if (member.task().equals(PlanFormat.WORKFLOW)) {
          members.addAll(members(call.path("args"), member.queue, 0));
        } else if (!PlanFormat.is(member.task())) {
          members.add(member);
        }
      }
    }
    return members;
  }

  /** With those of its tick, as a run gets them. */
  private static @Nullable String headers(StoredTask task) {
    String own = task.options().headers();
    ScheduledTick tick = task.options().origin().scheduled();
    ObjectNode all = (ObjectNode) ExactJson.read(own == null ? "{}" : own);
    if (tick != null) {
      all.put(WireFormat.SCHEDULE, tick.schedule())
          .put(WireFormat.SCHEDULED_FOR, tick.tick().toString());
    }
    if (task.options().more().fromJava() != null) {
      all.put(CustomHeaders.FROM_JAVA, true);
    }
    return all.isEmpty() ? null : ExactJson.write(all);
  }

  private Map<UUID, Content> arguments(List<UUID> ids) {
    return database
        .sql(
            "select task_id, args, kwargs from task_content where task_id {in :ids} and octet_length(args) + octet_length(kwargs) <= "
                + LONGEST_ARGUMENTS,
            ids)
        .query(TaskRows.mapBy("task_id", UUID.class, TaskRows::content));
  }

  /** Returns the arguments of a task's next call, which for a chunk is its next item. */
  private static String both(StoredTask task, @Nullable Content content) {
    if (content == null) {
      return "";
    }
    GroupPart part = task.part();
    if (part != null) {
      return (part.star() ? "[%s,{}]" : "[[%s],{}]")
          .formatted(ExactJson.write(ExactJson.read(content.args()).path(part.done())));
    }
    return "[" + content.args() + "," + content.kwargs() + "]";
  }

  /** Loops of any length have one shape. */
  private Map<UUID, Set<String>> steps(List<UUID> ids) {
    Map<UUID, Set<String>> steps = new HashMap<>();
    database
        .sql(
            "select task_id, name, kind, error_type, ended_at is null as is_open, bytes = 0 as is_empty from task_step where task_id {in :ids}",
            ids)
        .query(row -> {
          steps
              .computeIfAbsent(TaskRows.uuid(row, "task_id"), first -> new TreeSet<>())
              .add(
                  NUMBER.matcher(TaskRows.text(row, "name")).replaceAll("0")
                      + row.getString("kind")
                      + row.getString("error_type")
                      + row.getBoolean("is_open")
                      + row.getBoolean("is_empty"));
        });
    return steps;
  }

  /**
   * Answers a request for a page or a slice. The slice of an empty name is one of the arguments.
   *
   * @throws IllegalArgumentException for any other request
   */
  public StepAnswer read(RunRequest request) {
    return database.read(() -> {
      StepTables tables = store.rows(Instant.EPOCH);
      StoredTask task = tables.findOne(request.task());
      return task == null || task.state().isFinished()
          ? new Released()
          : switch (request.request()) {
            case ReadPage(String after) ->
                new Granted(
                    RunClaims.grant(task), StepPages.paged(false, tables.page(task.id(), after)));
            case ReadSlice slice ->
                StepPages.slice(
                    false,
                    slice.step().isEmpty()
                        ? both(task, tables.content(task.id()).orElse(null))
                        : StepPages.value(tables, task, slice),
                    slice);
            default -> throw new IllegalArgumentException("a rehearsal only reads");
          };
    });
  }
}
