package dev.warren.it.rest;

import static dev.warren.it.rest.ConsoleActions.IDLE_QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.openqa.selenium.Keys.ESCAPE;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.it.rest.ConsoleActions.Action;
import dev.warren.it.rest.ConsoleActions.Target;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * One test for each rule that holds for all actions or pages of the console. {@link ConsoleTest}
 * runs them with its own.
 */
abstract class ConsoleRules extends ConsolePages {

  private static int words;

  /** Returns a new word without digits, which an error's fingerprint would leave out. */
  private static String word() {
    words++;
    return "rule" + (char) ('a' + (words / 26)) + (char) ('a' + (words % 26));
  }

  /** Opens the last dialog of each action. */
  private static void inEachDialog(BiConsumer<Action, Target> check) {
    for (Action action : ConsoleActions.all(worker.name())) {
      Target target = action.target().apply(word());
      try {
        browser.open("settings");
        browser.open(target.page());
        browser.clickBeside(target.name(), action.button());
        action
            .confirmations()
            .subList(0, action.confirmations().size() - 1)
            .forEach(browser::click);
        Deadline.await(
            action.button() + " asks on " + target.page(),
            Deadline.TASK,
            () -> browser.count("dialog .target") == 1);
        check.accept(action, target);
      } finally {
        browser.press(ESCAPE);
        target.cleanUp().run();
      }
    }
  }

  @Test
  void everyActionIsRefusedIfItsTargetHasChangedSinceThePageShowedIt() {
    inEachDialog((action, target) -> {
      if (target.change() != null) {
        target.change().run();
        browser.click(action.confirmations().getLast());

        Deadline.await(
            action.button() + " is refused on " + target.page(),
            Deadline.TASK,
            () -> browser.count("dialog .fault") == 1);
        assertThat(browser.text("dialog .fault"))
            .containsAnyOf("has changed", "has run again already");
      }
    });
  }

  @Test
  void everyDialogNamesItsTargetSaysWhatWillHappenAndEndsWithItsPage() {
    inEachDialog((action, target) -> {
      assertThat(browser.text("dialog .target")).contains(target.name());
      assertThat(browser.text("dialog .anywhere").replace(browser.text("dialog .target"), ""))
          .as("what %s does", action.button())
          .isNotBlank();

      browser.inject("history.back()");

      Deadline.await("the dialog has closed", Deadline.TASK, () -> browser.count("dialog") == 0);
    });

    put("limits/used", Map.of("concurrent", 1));
    put(
        "schedules/limited",
        Map.of(
            "task",
            "by.limit",
            "when",
            List.of(Map.of("cron", "0 2 1 1 *")),
            "options",
            Map.of("limits", "used")));
    browser.open("limits");
    browser.clickBeside("used", "Delete");
    browser.awaitText("will fire without it: limited");
    photographBothWidths("limit-delete");
    browser.click("Delete it");
    delete("schedules/limited");
  }

  @Test
  void whatIsUnknownIsNotShownAsNothingAndWhatIsOldNotAsCurrent() throws Exception {
    Map<String, String> claims = new LinkedHashMap<>();
    claims.put("", "No queues|No open errors|No tasks in this time");
    claims.put("queues", "\t0\t0\t|none");
    claims.put("queues/" + IDLE_QUEUE, "No worker takes|Dead letters\n0|Waiting\n0");
    claims.put("names", "demo.fail[^\n]*\t0\t");
    claims.put("names/demo.fail", "No connected worker|No schedule runs it|0 finished");
    claims.put("schedules/nightly", "No further tick");
    browser.open("settings");
    browser.inject(
        """
        { const real = fetch;
          window.fetch = (url, request) => /v1\\/(queues(?!.*(pause|resume))|workers|series|errors|task-names\\/versions|schedules(\\?|\\/preview))/.test(url)
            || (location.hash.includes("names/") && /v1\\/task-names$/.test(url))
            ? Promise.resolve(new Response('{"detail": "it is away"}', { status: 503 })) : real(url, request); }
        """);
    try {
      claims.forEach((page, claim) -> {
        browser.open(page);
        browser.awaitText("Some figures are not known now: it is away");
        assertThat(browser.text("main")).as(page).doesNotContainPattern(claim);
        assertThat(browser.text(".pulse")).as(page).isNotEqualTo("live");
      });
      browser.open("queues/" + IDLE_QUEUE);
      browser.click("Pause");
      browser.fill("reason", "no broker");
      browser.click("Pause");
      browser.awaitText(": no broker");
      photographBothWidths("queue-unknown");
    } finally {
      post("queues/" + IDLE_QUEUE + "/resume", Map.of());
      browser.reload();
    }

    try (PlainAmqp amqp = PlainAmqp.to(TestBroker.shared().uri())) {
      amqp.hold(IDLE_QUEUE + ".dead");
      browser.open("dead-letters?queue=" + IDLE_QUEUE);
      browser.awaitText("Another call or program uses");
      assertThat(browser.text()).doesNotContain("No dead letter");
    }

    String queue = QUEUE + "-frozen";
    try (WorkerProcess frozen =
        WorkerProcess.on(TestBroker.shared().uri())
            .queue(queue)
            .named("frozen@" + queue)
            .concurrency(1)
            .startReady()) {
      Deadline.await(
          "its queue is known", Deadline.HEALED, () -> get("queues/" + queue).has("size"));
      String id = post("tasks", Map.of("task", "demo.sleep", "args", List.of(600), "queue", queue));
      browser.open("workers/" + encoded(frozen.name()));
      browser.awaitText("1 of 1 busy");
      frozen.sigstop();
      Deadline.await(
          "the load lacks its slots",
          Deadline.HEALED,
          () -> get("queues/" + queue + "/load").at("/slots/all").asInt(1) == 0);

      browser.awaitText("Only the worker can tell");
      assertThat(browser.text()).doesNotContain("1 of 1 busy", "waits for tasks");
      photographBothWidths("worker-frozen");
      for (String page : List.of("workers", "queues/" + queue)) {
        browser.open(page);
        browser.awaitText("last heard");
        assertThat(browser.text("tr:has(a[href*='frozen'])"))
            .doesNotContainPattern("\\b1 / 1|\\s1\\s+1\\s");
      }
      post("tasks/" + id + "/cancel", Map.of());
      frozen.kill9();
    }
  }

  @Test
  void whatAPageHoldsEndsWithItsSignIn() {
    for (String page : PAGES.keySet()) {
      signInWith(Keys.ALL);
      browser.open(page);
      awaitData(page);
      browser.inject("window.old = true");

      browser.inject(
          "fetch('../api/v1/session', { method: 'DELETE' }).then(() => new BroadcastChannel('warren-session').postMessage(null))");

      Deadline.await(
          page + " starts anew",
          Deadline.TASK,
          () -> browser.inject("window.old").contains("undefined"));
    }

    signInWith(Keys.ALL);
    browser.open("audit");
    browser.awaitText("limit.put");
    browser.click("live"); // a paused page ends, too
    browser.inOtherTab(() -> {
      signInWith(Keys.ALL);
      signOut();
      signInWith(Keys.READER);
    });
    try {
      browser.awaitText("does not permit this page");
      assertThat(browser.text()).doesNotContain("limit.put");
    } finally {
      signOut();
    }
  }

  @Test
  @Order(Integer.MAX_VALUE) // it fills the first pages, on which other tests look for their rows
  void allThatIsCountedCanBeReached() {
    try (PlainAmqp amqp = PlainAmqp.to(TestBroker.shared().uri())) {
      for (int i = 1; i <= 76; i++) {
        amqp.put(
            IDLE_QUEUE + ".dead",
            new BasicProperties.Builder().headers(Map.of("task", "letter." + i)).build(),
            new byte[] {'x'});
      }
      browser.open("dead-letters?queue=" + IDLE_QUEUE);
      browser.click("Later");
      browser.awaitText("51 to 76");
      assertThat(browser.text()).contains("letter.51 ", "letter.76 ").doesNotContain("letter.50 ");
      photographBothWidths("dead-letters-later");
      delete("dead-letters/" + IDLE_QUEUE);
    }

    Map<String, Object> group = new LinkedHashMap<>();
    group.put("task", "demo.progress");
    group.put("star", true);
    group.put("chunkSize", 3);
    List<Integer> bad = List.of(-1, 0);
    group.put("items", List.of(bad, bad, bad, bad, bad, List.of(600, 600)));
    String id = post("groups", group);
    Deadline.await(
        "the last item runs",
        Deadline.TASK,
        () ->
            get("groups/" + id).path("done").asInt() >= 3
                && get("tasks?state=STARTED&group=" + id).at("/tasks/0/progress").isObject());
    post("groups/" + id + "/cancel", Map.of());
    JsonNode ended = get("groups/" + id + "?wait=30s");
    int failed = ended.path("failed").asInt() - ended.path("cancelled").asInt();
    browser.open("groups/" + id);
    browser.awaitText("Failed items");
    assertThat(failed).isEqualTo(5);
    assertThat(
            browser.text("section:has(h2) tbody").lines().filter(line -> line.contains("failed")))
        .hasSize(failed);

    List<String> errors = new ArrayList<>();
    String last = "";
    for (int i = 0; i < 51; i++) {
      last = post("tasks?wait=30s", Map.of("task", "demo.fail", "args", List.of(word())));
      errors.add(get("errors?of=" + last).at("/errors/0/fingerprint").asString());
    }
    String repaired = "tr:has(a[href$='%s'])".formatted(errors.getLast());
    try {
      browser.open("errors");
      browser.click("More");
      browser.awaitText("51 to ");
      errors.forEach(error -> post("errors/" + error + "/resolve", Map.of()));
      browser.open("errors?status=RESOLVED");
      Deadline.await("the last one shows", Deadline.TASK, () -> browser.count(repaired) == 1);
      assertThat(browser.text(repaired)).contains("Run all again");
      post(
          "tasks/" + last + "/retry",
          Map.of("queue", IDLE_QUEUE, "options", Map.of("countdown", 3_600)));
      Deadline.await(
          "nothing is left to run again",
          Deadline.TASK,
          () -> {
            browser.show(1280, "light"); // loads the page's data anew
            return !browser.text(repaired).contains("Run all again");
          });
    } finally {
      errors.forEach(error -> post("errors/" + error + "/ignore", Map.of()));
    }

    List<String> schedules =
        IntStream.rangeClosed(1, 108).mapToObj("schedules/zone-%03d"::formatted).toList();
    schedules.forEach(path ->
        put(path, Map.of("task", "by.search", "when", List.of(Map.of("cron", "0 2 29 2 *")))));
    browser.open("schedules");
    browser.fill("q", "zone-108");
    browser.click("Search");
    browser.awaitText("zone-108");
    photographBothWidths("schedules-search");
    schedules.forEach(ConsolePages::delete);
  }

  @Test
  void everyPageSpeaksTheOperatorsLanguage() {
    String id =
        post(
            "tasks",
            Map.of("task", "by.words", "queue", IDLE_QUEUE, "options", Map.of("countdown", 7_195)));
    browser.show(390, "light");
    browser.open("tasks?q=by.words");
    browser.awaitText("due in 1 h 59 min");
    assertThat(browser.text()).doesNotContainPattern("\\d\\d:\\d\\d:\\d\\d");
    browser.inject("document.querySelector('time').click()");
    assertThat(browser.text()).containsPattern("in 1 h 59 min\\s+\\(.*\\d\\d:\\d\\d:\\d\\d");
    photographBothWidths("exact-times");
    browser.inject("document.querySelector('time').click()");
    browser.open("tasks/" + id);
    browser.awaitText("Due\nin 1 h 59 min (");
    photographBothWidths("task-times");
    post("tasks/" + id + "/cancel", Map.of());

    browser.open("try?task=demo.progress");
    browser.fill("arg.steps", "12345678901234567890");
    browser.click("Enter the arguments as JSON");
    assertThat(browser.inject("document.forms[0].args.value")).contains("[12345678901234567890]");
    browser.fill("args", "[3, 0.50]");
    browser.click("Enter the arguments as JSON");
    assertThat(browser.inject("document.forms[0]['arg.seconds'].value")).contains("0.50");
    browser.fill("options", "{\"maxRetries\": -1}");
    browser.click("Run");
    browser.awaitText("Options (JSON object): maxRetries");
    assertThat(browser.text(".fault")).containsOnlyOnce("maxRetries");

    assertRefusal(
        "queues/" + IDLE_QUEUE,
        "Pause",
        "minutes",
        "0",
        "Pause",
        "Minutes: enter a whole number from 1");
    assertRefusal("errors", "Ignore", "days", "0", "Ignore", "Days: enter a whole number from 1");
    assertRefusal(
        "workers/" + encoded(worker.name()),
        "More slots",
        "n",
        "x",
        "More slots",
        "How many: enter");
    assertRefusal("limits", "New limit", "name", "a/b", "Save", "“a/b” cannot be a name");
    assertRefusal("schedules", "New schedule", "id", "a/b", "Save", "“a/b” cannot be a name");

    for (String route : List.of("tasks", "names", "groups", "queues", "workers", "schedules")) {
      browser.open("settings");
      browser.awaitText("Theme");
      browser.open(route + "/%E0");
      browser.awaitText("There is no such page");
    }
    assertThat(browser.errors()).isEmpty();
  }

  private static void assertRefusal(
      String page, String button, String field, String text, String confirmation, String refusal) {
    browser.open(page);
    browser.click(button);
    browser.fill(field, text);
    browser.click(confirmation);
    browser.awaitText(refusal);
    assertThat(browser.text()).containsOnlyOnce(refusal);
    browser.press(ESCAPE);
  }

  private static void photographBothWidths(String name) {
    for (int width : List.of(390, 1280)) {
      browser.show(width, "light");
      browser.photograph(name + "-" + width);
      assertThat(browser.scrollsSideways()).as("%s is wider than %d px", name, width).isFalse();
    }
  }
}
