package dev.warren.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.it.kit.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Owns some programs. Their names begin with the address, which so reaches arguments, keys, errors
 * and logs. At the end, an erasure must leave it nowhere.
 */
enum Customer {
  ERASED("ada@example.com"),
  KEPT("bob@example.com");

  private static final String LABEL = "customer";
  private static final String BULK = "/api/v1/bulk";

  private final String address;

  Customer(String address) {
    this.address = address;
  }

  /** Returns the start of a program's name. No erasure reaches what a deleted task has left. */
  static String prefixOf(Program program) {
    int turn = Math.floorMod(program.seed(), 4);
    return turn >= values().length
            || program.lines().stream().anyMatch(line -> line.operation() == Operation.DELETE)
        ? ""
        : values()[turn].address + "/";
  }

  static <R> TaskCall<R> labelled(TaskCall<R> call, String program) {
    int end = program.indexOf('/');
    return end < 0 ? call : call.label(LABEL, program.substring(0, end));
  }

  /** Erases one customer, once all programs have ended, and searches for both. */
  static void eraseAndJudge(Site site, Duration patience) throws IOException {
    for (Customer one : values()) {
      one.signUp(site, patience);
    }
    assertThat(site.placesOf(ERASED.address))
        .contains(
            "blob",
            "task",
            "task_chunk",
            "task_content",
            "task_label",
            "task_output",
            "task_signal",
            "task_step",
            "warren_once");
    Set<String> kept = site.placesOf(KEPT.address);
    long keptTasks = site.tasks.count(KEPT.tasks()).value();

    String filter = ERASED.tasks().toString();
    JsonNode dry =
        site.rest.post(BULK, Map.of("action", "erase", "filter", filter, "dryRun", true)).json();
    JsonNode order =
        site.rest
            .post(BULK, Map.of("action", "erase", "filter", filter, "token", dry.path("token")))
            .json();
    String path = BULK + "/" + order.path("id").asString();
    Deadline.await("the erasure", patience, () -> site.rest.get(path).json().hasNonNull("endedAt"));

    assertThat(site.placesOf(ERASED.address)).as(site.rest.get(path).body()).isEmpty();
    kept.remove("error_group"); // one that both customers have had shows only one of them
    assertThat(site.placesOf(KEPT.address)).containsAll(kept);
    assertThat(site.tasks.count(KEPT.tasks()).value()).isEqualTo(keptTasks);
  }

  /** Plants the address by the ways that programs do not take. */
  private void signUp(Site site, Duration patience) {
    TaskQuery greetings = TaskQuery.all().task(ModelTasks.GREET);
    long before = site.tasks.count(greetings).value();
    TaskId<String> id =
        site.tasks.enqueue(
            ModelTasks.SIGN_UP
                .with(address)
                .label(LABEL, address)
                .header(LABEL, address)
                .onFailure(ModelTasks.GREET.with(address)));
    site.tasks.signal(id, ModelTasks.UNREAD, address);
    site.tasks.signal(id, ModelTasks.NOTE, address);
    Deadline.await(
        "the child, the undo call and the follow-up have ended",
        patience,
        () -> site.tasks.count(greetings).value() == before + 3 && site.leftovers().isEmpty());
  }

  private TaskQuery tasks() {
    return TaskQuery.label(LABEL, address);
  }
}
