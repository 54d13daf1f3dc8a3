package dev.warren.it.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.openqa.selenium.Keys.ENTER;
import static org.openqa.selenium.Keys.ESCAPE;
import static org.openqa.selenium.Keys.TAB;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.worker.Durable;
import dev.warren.worker.TaskContext;
import dev.warren.worker.plain.Worker;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/** What an operator does in the console, in a real browser. */
@Tag(Ci.SLOW)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleTest extends ConsoleSafeguards {

  @Test
  void aWrongKeyOpensNothing() {
    browser.click("Sign out");
    browser.fill("key", "wrn_wrong");
    browser.click("Sign in");

    browser.awaitText("does not know this key");
    assertThat(browser.text()).doesNotContain("slots busy");
  }

  @Test
  void whoseSessionHasEndedSignsInAndSeesTheSamePage() {
    browser.open("tasks?q=text.of_the_session");
    browser.awaitText("Sign out");
    assertThat(browser.secretsOfScripts()).isEmpty();

    browser.forgetCookies();
    browser.awaitText("Your session has ended");
    browser.fill("key", Keys.ALL);
    browser.click("Sign in");

    Deadline.await("the search is back", Deadline.TASK, () -> browser.count("input[name=q]") == 1);
    assertThat(browser.page()).isEqualTo("tasks?q=text.of_the_session");
  }

  @Test
  void aFailedTaskRunsAgainWithOtherArguments() {
    run("demo.sleep", "[\"soon\"]");
    browser.awaitText("cannot be a double");
    browser.open("tasks?state=FAILED&q=args.0:soon");
    browser.click("demo.sleep");
    browser.awaitText("cannot be a double");

    browser.awaitText("same error: ");

    browser.click("Run again");
    browser.fill("args", "[0]");
    browser.click("Run again");

    browser.awaitText("succeeded");
  }

  @Test
  void aFailedTaskShowsWhatItHasLoggedAsText() {
    run("demo.fail", "[\"" + MARKUP + "\"]");

    browser.awaitText("DemoTasks: This task fails on purpose: " + MARKUP);
    assertThat(browser.count("main img")).isZero();
    assertThat(browser.count("svg.span.bad")).as("bars of attempts").isEqualTo(1);
    assertThat(browser.text())
        .containsSubsequence("DemoTasks.fail(", "frames of the platform", "Arguments")
        .doesNotContain("java.lang.reflect");
  }

  @Test
  void equalFailuresAreOneLineWithARealMessage() {
    for (int order : List.of(4711, 4712)) {
      run("demo.fail", "[\"SMTP 451 for order " + order + "\"]");
      browser.awaitText("same error: ");
    }

    for (String page : List.of("errors", "", "names/demo.fail")) {
      browser.open(page);
      browser.awaitText("SMTP 451 for order 4712");
      assertThat(browser.text()).as(page).doesNotContain("SMTP ?");
    }
    browser.awaitText("2 ×");
    browser.awaitText("known to ");
    assertThat(browser.count("nav a[href='#/errors'] .badge")).isEqualTo(1);
  }

  @Test
  void onlyTheFailedItemsOfAGroupRunAgain() {
    Map<String, Object> group = new LinkedHashMap<>();
    group.put("task", "demo.progress");
    group.put("star", true);
    group.put("chunkSize", 2);
    group.put("items", List.of(List.of(1, 0), List.of(-7, 0), List.of(-8, 0), List.of(1, 0)));
    String first = post("groups", group);
    browser.open("groups/" + first);

    browser.click("Run failed items again");
    browser.click("Run them again");

    browser.awaitText("of 2 items");
    browser.awaitText("1000000: -7");
    browser.awaitText("1000000: -8");

    browser.open("groups/" + first);
    browser.awaitText("Its failed items have run again");
    assertThat(browser.text()).doesNotContain("Run failed items again");
  }

  @Test
  void aDurableTaskShowsItsStepsTakesASignalAndOffersARetryFromAStep() {
    browser.open("tasks/" + post("tasks", Map.of("task", "demo.approval")));
    browser.awaitText("It waits for the signal approval");

    browser.click("Send a signal");
    browser.fill("value", "\"" + MARKUP + "\"");
    browser.click("Send the signal");

    browser.awaitText("Recorded the answer");
    browser.awaitText("Result");
    assertThat(browser.count("main img")).isZero();
    browser.click("From here");
    browser.awaitText("Run again from request?");
    browser.press(org.openqa.selenium.Keys.ESCAPE);
  }

  @Test
  void aDurableTaskOpensWithTheTriesErrorsAndValuesOfItsStepsAndEndsWithItsUndo() {
    String id = post("tasks", Map.of("task", "demo.checkout", "args", List.of(1)));
    browser.open("tasks?state=SCHEDULED&waiting=signal");
    browser.awaitText("awaits signal\tdemo.checkout");
    browser.open("tasks/" + id);
    browser.awaitText("It waits for the signal approval");

    assertThat(browser.text())
        .containsSubsequence(
            "Time line",
            "charge",
            "3 tries",
            "IOException: the payment provider answered 502",
            "ch_4711",
            "armed",
            "Ran for",
            "with its waits");

    browser.click("Cancel");
    assertThat(browser.focused()).isEqualTo("Go back");
    browser.click("Cancel the task");
    browser.awaitText("\"Refunded\"");
  }

  @Test
  void manyChildrenAreOneRowWithTheFailedOneBelowItAndTheListLeavesThemOut() {
    List<?> calls =
        IntStream.rangeClosed(118, 137)
            .mapToObj(parcel -> Map.of("task", "demo.label", "args", List.of(parcel)))
            .toList();
    browser.open(
        "tasks/"
            + post(
                "tasks?wait=30s",
                Map.of("task", "warren.workflow", "args", List.of(Map.of("calls", calls)))));

    browser.awaitText("19 ✓ 1 ✗");
    assertThat(browser.text()).containsSubsequence("1 ✗", "demo.label #20", "has no postcode");
    assertThat(browser.count(".time-line tbody tr")).isEqualTo(2);
    browser.click("demo.label");
    browser.awaitText("label-118.pdf");

    browser.open("tasks");
    browser.awaitText("demo.label ×20 workflow");
    assertThat(browser.text()).doesNotContain("demo.label child");
    browser.click("Children");
    browser.awaitText("demo.label child");

    browser.open("names");
    Deadline.await(
        "the name has its failure",
        Deadline.HEALED,
        () -> browser.count("a.failed[href*='demo.label']") == 1);
  }

  @Test
  void aHeldTaskOffersItsRepairs() {
    browser.open("tasks/" + post("tasks", Map.of("task", "demo.approval", "args", List.of(1, 2))));
    browser.awaitText("It is held");
    browser.photograph("held");
    browser.click("Resume");
    browser.click("Resume it");
    browser.awaitText("It goes on");
    browser.awaitText("It is held");

    browser.click("Fail");
    browser.awaitText("no undo call runs");
    browser.press(org.openqa.selenium.Keys.ESCAPE);

    browser.open("errors?task=demo.approval");
    browser.click("Resume held");
    browser.awaitText("Each held task goes on");
    browser.press(org.openqa.selenium.Keys.ESCAPE);
  }

  /** An order whose work fails under a lock. */
  public static class Locked {
    @Durable(value = "locked", tries = 1)
    public void order(TaskContext context) {
      context.step("lock", () -> {});
      try {
        context.step("work", Integer.class, () -> context.attempt() / (context.attempt() / 3));
      } finally {
        context.step("unlock", () -> {});
      }
    }
  }

  @Test
  void aTaskThatHasRunAStepAfterItsFailureOffersBothChoices() {
    String queue = QUEUE + "-orders";
    Worker worker =
        Worker.builder(TestBroker.shared().uri()).queue(queue).register(new Locked()).start();
    try (worker) {
      String id = post("tasks", Map.of("task", "locked", "queue", queue));
      browser.open("tasks/" + id);
      browser.awaitText("choose how to resume it");

      browser.click("Resume and keep later steps");
      browser.awaitText("do not run again: unlock");
      browser.click("Resume it");
      Deadline.await(
          "the task is held again",
          Deadline.TASK,
          () -> {
            JsonNode task = get("tasks/" + id);
            return task.path("attempts").asInt() == 2 && task.path("waitingFor").has("choice");
          });

      browser.open("tasks?q=held:true task:locked");
      browser.click("Resume all from a step");
      browser.fill("from", "lokc");
      browser.click("Resume them");
      browser.awaitText("without that step");

      browser.open("tasks/" + id);
      browser.click("Resume from a step");
      assertThat(browser.text("dialog select").strip().lines().map(String::strip))
          .containsExactly("work", "lock");
      browser.choose("from", "lock");
      browser.awaitText("undo calls are dropped: lock, work, unlock.");
      browser.click("Resume it");
      Deadline.await(
          "the task succeeds",
          Deadline.TASK,
          () -> get("tasks/" + id).path("state").asString().equals("SUCCEEDED"));
    }
  }

  /** An order whose refund fails. */
  public static class Unrefundable {
    @Durable("unrefundable")
    public void order(TaskContext context) {
      context.step("charge", () -> {});
      context.undoWith(
          "refund", TaskRef.of("demo.fail", Object.class).with("no refund").onQueue(QUEUE));
      context.sleep("pack", Duration.ofDays(1));
    }
  }

  @Test
  void aFailedUndoShowsOnItsTaskAndHeldTasksOnTheOverview() {
    String queue = QUEUE + "-orders";
    Worker worker =
        Worker.builder(TestBroker.shared().uri()).queue(queue).register(new Unrefundable()).start();
    try (worker) {
      String id = post("tasks", Map.of("task", "unrefundable", "queue", queue));
      browser.open("tasks/" + id);
      browser.awaitText("sleeping");
      browser.open("names");
      String backlog = "a[href*='%s'][href*='unfinished']";
      Deadline.await(
          "the order is counted",
          Deadline.HEALED,
          () -> browser.count(backlog.formatted("unrefundable")) == 1);
      assertThat(browser.text(backlog.formatted("demo.fail")))
          .as("the backlog of the name of an armed undo call")
          .isEqualTo("" + get("tasks?task=demo.fail&q=state:unfinished").path("tasks").size());
      browser.open("tasks/" + id);
      post("tasks/" + id + "/cancel", Map.of());

      browser.awaitText("cancelled, undo failed");
      browser.open("tasks?q=id:" + id);
      browser.awaitText("cancelled, undo failed\tunrefundable");
      browser.open("");
      browser.awaitText("of them held");
      browser.photograph("overview-held");
    }
  }

  @Test
  void theOverviewCountsOnlyFailuresThatHaveNotRunAgain() {
    String id = post("tasks", Map.of("task", "text.word_count", "args", List.of()));
    browser.open("tasks/" + id);
    browser.awaitText("Run again");
    post("tasks/" + id + "/retry", Map.of("args", List.of("repaired")));

    browser.open("");
    browser.awaitText("other task");
  }

  @Test
  void theChildrenOfAWorkflowAreAGraph() {
    Map<String, Object> call = Map.of("task", "demo.sleep", "args", List.of(0));
    List<Object> stages = List.of(Map.of("calls", List.of(call, call)), Map.of("call", call));

    browser.open(
        "tasks/" + post("tasks?wait=30s", Map.of("task", "warren.workflow", "args", stages)));

    browser.awaitText("Children");
    assertThat(browser.count(".graph rect.good")).isEqualTo(4);
    assertThat(browser.text())
        .containsSubsequence("demo.sleep ×2 → demo.sleep", "demo.sleep #2", "demo.sleep(0)")
        .doesNotContain("warren.workflow", "1[0]", "\"calls\"");
    assertThat(browser.inject("document.title")).contains("demo.sleep ×2 → demo.sleep");
    assertThat(browser.accessibilityFaults()).isEmpty();
    browser.photograph("workflow");
  }

  @Test
  void aRunningTaskShowsItsProgressInTheList() {
    String id = post("tasks", Map.of("task", "demo.progress", "args", List.of(777, 200)));
    try {
      browser.open("tasks?state=STARTED");

      browser.awaitText(" of 777");
    } finally {
      post("tasks/" + id + "/cancel", Map.of());
    }
  }

  @Test
  void aWorkerIsNamedAfterItsApplication() {
    browser.open("workers");

    browser.awaitText("warren-worker");
  }

  @Test
  void allTasksThatMatchRunAgain() {
    run("demo.sleep", "[\"all\"]");
    browser.awaitText("cannot be a double");
    browser.open("errors?task=demo.sleep");
    browser.click("Run all again");
    browser.awaitText("Filter: fingerprint:");
    browser.click("Cancel");
    browser.open("tasks?state=FAILED&q=demo.sleep");

    browser.click("Run all again");
    browser.awaitText("state:failed demo.sleep");
    browser.click("Run them again");

    browser.awaitText("Run again: state:failed demo.sleep");
    browser.awaitText("done");
  }

  @Test
  void aLabelLeadsToTheTasksThatHaveIt() {
    browser.open("try");
    browser.fill("options", "{\"labels\":{\"customer\":\"4711\"}}");
    browser.fill("task", "text.word_count");
    browser.fill("arg.text", "labelled");
    browser.click("Run");

    browser.click("customer: 4711");

    Deadline.await(
        "one task has it", Deadline.TASK, () -> browser.count("td input[type=checkbox]") == 1);
  }

  @Test
  void aDeadLetterRunsAfterItsCorrection() {
    try (PlainAmqp amqp = PlainAmqp.to(TestBroker.shared().uri())) {
      amqp.put(QUEUE, new BasicProperties(), "no {JSON".getBytes(StandardCharsets.UTF_8));
    }
    browser.open("dead-letters");
    browser.click("not a task");
    browser.click("Hex");
    browser.awaitText("6e 6f 20 7b 4a 53 4f 4e");

    browser.click("Correct and run");
    browser.fill("task", "text.word_count");
    browser.fill("args", "[\"a b\"]");
    browser.fill("kwargs", "{}");
    browser.click("Run it");

    browser.awaitText("1 message requeued");
    browser.open("audit");
    browser.awaitText("with other task, args, kwargs");
  }

  @Test
  void theDeadLettersThatASearchFindsAreDroppedTogether() {
    try (PlainAmqp amqp = PlainAmqp.to(TestBroker.shared().uri())) {
      for (String task : List.of("old.mail", "old.mail", "old.report")) {
        BasicProperties properties =
            new BasicProperties.Builder().headers(Map.of("task", task)).build();
        amqp.put(QUEUE + ".dead", properties, new byte[] {'x'});
      }
    }
    browser.open("dead-letters");
    browser.awaitText("old.report");
    browser.fill("task", "old.mail"); // typed, and not yet searched for

    browser.click("Drop these");
    browser.awaitText("Drop 2 dead letters?");
    browser.awaitText("task:old.mail");
    browser.click("Drop them");

    browser.awaitText("2 messages dropped");
    browser.open("dead-letters?task=old.report");
    browser.awaitText("old.report");
  }

  @Test
  void aTaskOfAJavaClientIsShownAndNotRunAgain() throws Exception {
    TaskRef<Double> sleep = TaskRef.of("demo.sleep", Double.class);
    try (Warren warren = Warren.connect(TestBroker.shared().uri())) {
      Deadline.await(
          "a task of the client is listed",
          Deadline.HEALED,
          () -> {
            warren.pool(QUEUE).apply(sleep, 0.125);
            browser.open("tasks?state=SUCCEEDED&source=observed");
            return browser.text().contains("demo.sleep");
          });
    }
    assertThat(browser.text()).doesNotContain("Run all again");

    browser.click("demo.sleep");

    browser.awaitText("direct (only observed); only its sender");
    browser.awaitText("(0.125,)");
    assertThat(browser.text()).doesNotContain("Run again", "Copy as code");
  }

  @Test
  void theFormHasAFieldForEachParameterAndTheTaskShowsItsArgumentsByName() {
    browser.open("names/demo.progress");
    browser.awaitText("Parameters");
    browser.photograph("parameters");
    browser.click("Run it");
    browser.fill("arg.steps", "1.5");
    browser.fill("arg.seconds", "0");
    browser.click("Run");
    browser.awaitText("steps: that is not a whole number");
    assertThat(browser.accessibilityFaults()).isEmpty();
    browser.photograph("parameters-form");

    browser.fill("arg.steps", "2");
    browser.click("Run");

    browser.awaitText("succeeded");
    browser.awaitText("steps\n2\nseconds\n0");
    browser.photograph("parameters-task");
    assertThat(browser.errors()).isEmpty();
  }

  private static void run(String task, String args) {
    browser.open("try");
    browser.click("Enter the arguments as JSON");
    browser.fill("task", task);
    browser.fill("args", args);
    browser.click("Run");
  }

  @Test
  void aChartFollowsTheSearchAboveTheTasks() {
    run("text.word_count", "[\"a chart\"]");
    browser.awaitText("succeeded");

    browser.open("tasks?q=text.word_count");
    browser.click("Chart");
    Deadline.await("the chart has bars", Deadline.TASK, () -> browser.count(".plot rect.c1") > 0);
    assertThat(browser.accessibilityFaults()).isEmpty();

    browser.open("tasks?q=text.no_such_task&chart=on");
    browser.awaitText("No tasks in this time");
  }

  @Test
  void aScheduleIsPausedAndResumed() {
    browser.open("schedules/nightly");
    browser.click("Pause");
    browser.fill("note", "no paper");
    browser.click("Pause");
    browser.awaitText("no paper");
    browser.click("Resume");
    browser.click("Resume");

    browser.awaitText("Resumed");
  }

  @Test
  void numbersKeepTheirDigitsOnThePageAndInCopiedCode() {
    run("text.word_count", "[12345678901234567890, 1.0, true]");
    browser.awaitText("12345678901234567890");

    browser.click("Copy as code");

    assertThat(browser.text())
        .contains(
            "\"args\":[12345678901234567890,1.0,true]",
            ".with(new BigDecimal(\"12345678901234567890\"), 1.0, true)",
            "args=[12345678901234567890, 1.0, True]");
  }

  @Test
  void chosenColumnsAndLiveModeOutliveAReload() {
    String id = post("tasks", Map.of("task", "text.word_count", "args", List.of("in a column")));
    browser.open("tasks?q=" + id);
    browser.awaitText("[\"in a column\"]");

    browser.click("Live");
    browser.click("Columns");
    browser.click("Id");
    browser.reload();

    browser.awaitText(id);
    assertThat(browser.count("[role=switch]:checked")).isZero();
  }

  @Test
  void aWrongSearchKeepsItsForm() {
    browser.open("tasks?q=run:fast");

    browser.awaitText("use >30s");
    assertThat(browser.count("input[name=q]")).isEqualTo(1);
  }

  @Test
  void keysFindATaskCancelItAndOpenIt() {
    String id = post("tasks", Map.of("task", "by.keys", "options", Map.of("countdown", 3_600)));
    browser.press("gt");
    browser.awaitText("Newest first");
    browser.press("/by.keys", ENTER, ESCAPE);
    Deadline.await("one row is left", Deadline.TASK, () -> browser.count("tbody tr") == 1);

    browser.press("jxc");
    browser.awaitText("Cancel 1 task?");
    assertThat(browser.focused()).isEqualTo("Go back");
    browser.press(TAB, ENTER);
    browser.awaitText("1 task cancelled");

    browser.press(ESCAPE, "j", ENTER);
    browser.awaitText(id);
    browser.press("r");
    browser.awaitText("Run this task again?");
  }

  @Test
  void thePageOfATaskShowsAChangeWithoutARefresh() {
    String id = post("tasks", Map.of("task", "by.events", "options", Map.of("countdown", 3_600)));
    browser.inject("localStorage.setItem('warren.every', 3600)");
    try {
      browser.open("tasks/" + id);
      browser.awaitText("It is scheduled");

      post("tasks/" + id + "/cancel", Map.of());

      browser.awaitText("Run again");
    } finally {
      browser.inject("localStorage.removeItem('warren.every')");
    }
  }

  @Test
  void aLimitIsCreatedPausedAndDeletedAndItsTaskSaysWhyItWaits() {
    browser.open("limits");
    browser.click("New limit");
    browser.fill("name", "crm"); // the first of the list
    browser.fill("rate", "fast");
    browser.fill("keyRate", "slow");
    browser.click("Save");
    browser.awaitText("Rate: must be");
    browser.awaitText("Rate for each key: must be");
    browser.fill("keyRate", "");
    browser.fill("rate", "7/m");
    browser.fill("keyConcurrent", "2");
    browser.photograph("limit-form");
    browser.click("Save");
    browser.awaitText("2 at a time");
    browser.click("Pause");
    browser.click("Pause it");
    browser.awaitText("0 at a time, 7/m");
    Map<String, Object> options = Map.of("key", "tenant-7", "limits", "crm");
    String id =
        post("tasks", Map.of("task", "text.word_count", "args", List.of("a"), "options", options));

    browser.open("tasks/" + id);
    browser.awaitText("Limit crm is paused");
    browser.click("crm");
    browser.awaitText("Longest backlogs under crm");
    browser.awaitText("tenant-7");
    browser.photograph("limit-paused");
    browser.show(360, "light");
    browser.photograph("limit-paused-360");
    assertThat(
            browser.inject(
                "[...document.querySelectorAll('main button')].every(one => one.getBoundingClientRect().right <= innerWidth)"))
        .contains("true");
    browser.show(1280, "light");
    browser.click("tenant-7");
    browser.awaitText("text.word_count");
    assertThat(browser.page()).contains("key%3Atenant-7");
    browser.open("limits");
    browser.click("Resume");
    browser.awaitText("go back to any number");
    browser.press(ESCAPE);
    browser.click("Delete");
    browser.click("Delete it");

    browser.open("tasks/" + id);
    browser.awaitText("succeeded");
  }

  @Test
  void aTaskThatHasRunAgainRunsOnceMoreOnlyAfterAWarning() {
    String id = post("tasks", Map.of("task", "text.word_count", "args", List.of("twice")));
    browser.open("tasks/" + id);
    browser.awaitText("Run again");
    post("tasks/" + id + "/retry", Map.of());

    browser.click("Run again");
    browser.click("Run again");
    browser.awaitText("It has run again already, as another task");
    browser.click("Cancel"); // withdraws the consent
    browser.click("Run again");
    browser.click("Run again");
    browser.awaitText("It has run again already, as another task");
    browser.click("Run again");

    browser.awaitText("Retry of");
  }

  @Test
  void aCustomerIsErasedFromASearchAndTheOperationSaysWhatIsOutOfReach() {
    String id =
        post("tasks", Map.of("task", "text.word_count", "args", List.of("ada@example.com")));
    browser.open("tasks/" + id);
    browser.awaitText("succeeded");
    browser.open("tasks?q=arg:ada@example.com");

    browser.click("Erase all");
    browser.awaitText("1 will be erased for good");
    browser.photograph("erase-question");
    browser.click("Erase them");

    browser.awaitText("Erase: arg:[…]");
    browser.awaitText("No erasure reaches");
    browser.awaitText("encrypted or large exceptions of other tasks");
    browser.photograph("erase-report");
  }

  @Test
  void aStoppedKeyLeadsToItsFailedTaskAndGoesOnWhenThatIsSkipped() {
    Map<String, String> strict = Map.of("key", "account-9", "inOrder", "strict");
    post("tasks", Map.of("task", "demo.fail", "args", List.of(MARKUP), "options", strict));
    String next =
        post("tasks", Map.of("task", "text.word_count", "args", List.of("a"), "options", strict));
    browser.open("");
    Deadline.await(
        "the overview names the key, perhaps among the folded problems",
        Deadline.TASK,
        () ->
            browser
                .inject("document.body.textContent")
                .contains("Key account-9: It has stopped at failed task"));

    browser.open("tasks/" + next);
    browser.click("a failed task");
    browser.awaitText("It has stopped key account-9, with 1 waiting task");
    browser.photograph("key-stopped");
    browser.click("Skip");
    browser.click("Skip it");

    Deadline.await(
        "the key goes on", Deadline.TASK, () -> !browser.text().contains("has stopped key"));
    browser.open("tasks/" + next);
    browser.awaitText("Result");
  }

  @Test
  void aRetryAgainstALiveDuplicateLeadsToThatTask() {
    Map<String, Object> call =
        Map.of("task", "by.key", "options", Map.of("unique", "doc-7", "countdown", 3_600));
    String first = post("tasks", call);
    post("tasks/" + first + "/cancel", Map.of());
    String live = post("tasks", call);
    browser.open("tasks/" + first);
    browser.awaitText("by doc-7, until it has finished");

    browser.click("Run again");
    browser.click("Run again");
    browser.click("another task");

    Deadline.await("the dialog has closed", Deadline.TASK, () -> browser.count("dialog") == 0);
    assertThat(browser.page()).isEqualTo("tasks/" + live);
  }
}
