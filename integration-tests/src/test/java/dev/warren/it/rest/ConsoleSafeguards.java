package dev.warren.it.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.openqa.selenium.Keys.ESCAPE;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The console acts once, on what the operator saw, and marks what is out of date. {@link
 * ConsoleTest} runs these tests with its own.
 */
abstract class ConsoleSafeguards extends ConsoleRules {

  private static final List<?> YEARLY = List.of(Map.of("cron", "0 2 1 1 *"));

  @Test
  void anOpenDeadLetterStaysTheSameMessageWhenAnOlderOneArrives() {
    putDeadLetter("seen.letter", "2020-01-02T00:00:00Z");
    browser.open("dead-letters?reason=moved");
    browser.click("seen.letter");
    putDeadLetter("older.letter", "2020-01-01T00:00:00Z");

    browser.show(1280, "light"); // loads the page's data anew
    browser.awaitText("older.letter");
    browser.click("Drop");
    browser.click("Drop");

    browser.awaitText("1 message dropped");
    Deadline.await("one is left", Deadline.TASK, () -> browser.count("details.card") == 1);
    assertThat(browser.text("details.card")).contains("older.letter");
  }

  private static void putDeadLetter(String task, String time) {
    Map<String, Object> headers =
        Map.of("task", task, "x-warren-reason", "moved", "x-warren-time", time);
    try (PlainAmqp amqp = PlainAmqp.to(TestBroker.shared().uri())) {
      amqp.put(
          QUEUE + ".dead",
          new BasicProperties.Builder().headers(headers).build(),
          new byte[] {'x'});
    }
  }

  @Test
  void noRowMovesWhileThePointerIsOnOne() {
    Map<String, ?> call = Map.of("task", "by.pointer", "options", Map.of("countdown", 3_600));
    post("tasks", call);
    browser.open("tasks?q=by.pointer");
    browser.pointAt("tbody tr");
    post("tasks", call);

    awaitSign("held");
    assertThat(browser.count("tbody tr")).isEqualTo(1);

    browser.pointAt("h1");
    Deadline.await("the new row shows", Deadline.TASK, () -> browser.count("tbody tr") == 2);
  }

  @Test
  void anErrorIsNotResolvedWithAFailureThatTheOperatorHasNotSeen() {
    Map<String, ?> call = Map.of("task", "demo.fail", "args", List.of("unseen"), "queue", QUEUE);
    String first = post("tasks?wait=30s", call);
    String error = get("errors?of=" + first).at("/errors/0/fingerprint").asString();
    browser.open("errors");
    browser.awaitText("unseen");
    String row = "tr:has(a[href$='" + error + "'])";
    browser.pointAt(row);
    awaitSign("held");
    post("tasks?wait=30s", call);

    browser.inject(
        "[...document.querySelectorAll(\"%s button\")].find(one => one.textContent == 'Resolve').click()"
            .formatted(row));
    browser.click("Resolve it");

    browser.awaitText("has happened again");
    assertThat(get("errors?of=" + first).at("/errors/0/status").asString())
        .isNotEqualTo("RESOLVED");
  }

  private static void awaitSign(String word) {
    Deadline.await(
        "the sign says " + word, Deadline.TASK, () -> browser.text(".pulse").equals(word));
  }

  @Test
  void runNowEndsTheWaitOfATask() {
    Map<String, ?> later = Map.of("countdown", 3_600);
    String id =
        post(
            "tasks",
            Map.of("task", "demo.sleep", "args", List.of(0), "queue", QUEUE, "options", later));
    browser.open("tasks/" + id);

    browser.click("Run now");
    browser.click("Run it now");

    assertThat(get("tasks/" + id + "?wait=30s").path("state").asString()).isEqualTo("SUCCEEDED");
  }

  @Test
  void aScheduleRunsOnceAfterADoubleClickAndOnceAfterALostAnswer() {
    put("schedules/once", Map.of("task", "demo.sleep", "args", List.of(0), "when", YEARLY));
    browser.open("schedules/once");
    browser.click("Run now");
    browser.doubleClick("Run it");
    browser.awaitText("run by hand");
    assertThat(get("schedules/once/runs").path("runs")).hasSize(1);

    browser.inject(
        """
        { const real = fetch;
          window.fetch = async (url, request) => {
            const answer = await real(url, request);
            if (!`${url}`.endsWith("/run")) return answer;
            window.fetch = real;
            throw new TypeError("lost");
          } }
        """);
    browser.click("Run now");
    browser.click("Run it");
    browser.awaitText("may have taken effect");
    browser.click("Run it");

    browser.awaitText("had been submitted");
    assertThat(get("schedules/once/runs").path("runs")).hasSize(2);
  }

  @Test
  void aScheduleIsNotSavedOverOneThatTheOperatorHasNotSeen() {
    put("schedules/shared", Map.of("task", "first.name", "when", YEARLY));
    browser.open("schedules");
    browser.click("New schedule");
    browser.fill("id", "shared");
    browser.click("Save");
    browser.awaitText("shared exists already");
    browser.press(ESCAPE);

    browser.open("schedules/shared");
    browser.click("Edit");
    browser.awaitText("Change this schedule?");
    put("schedules/shared", Map.of("task", "second.name", "when", YEARLY));
    browser.click("Save");

    browser.awaitText("task: \"first.name\" is now \"second.name\"");
    assertThat(get("schedules/shared").path("task").asString()).isEqualTo("second.name");
  }

  @Test
  void aLimitIsNotSavedOverTheChangeOfAColleague() {
    browser.open("limits");
    browser.click("Change");
    browser.awaitText("Limit mail");
    put("limits/mail", Map.of("concurrent", 6));
    browser.click("Save");

    browser.awaitText("concurrent: 5 is now 6");
    assertThat(get("limits/mail").path("concurrent").asInt()).isEqualTo(6);
  }

  @Test
  void aHangingProducerIsNotLiveAndOldRowsDoNotStandUnderANewSearch() {
    browser.open("tasks?q=demo.fail");
    browser.awaitText("Newest first");
    browser.awaitText("demo.fail");
    browser.inject(
        """
        window.timer = new AbortController();
        AbortSignal.timeout = () => timer.signal;
        window.fetch = (url, { signal }) => new Promise((_, fail) => signal?.addEventListener("abort", () => fail(signal.reason)));
        """);
    try {
      browser.open("tasks?q=something.else");

      awaitSign("stale");
      assertThat(browser.text()).doesNotContain("demo.fail");
      browser.inject("timer.abort(new DOMException('', 'TimeoutError'))");
      browser.awaitText("has not answered");
    } finally {
      browser.reload();
    }
  }

  @Test
  void tasksBehindAPausedKeyWaitInTheirQueueAndTheKeyShowsItsPause() {
    String queue = QUEUE + "-keys";
    put("limits/tenants", Map.of());
    put("limits/tenants/keys?key=late-payer", Map.of("concurrent", 0));
    Map<String, String> options = Map.of("key", "late-payer", "limits", "tenants");
    String id = post("tasks", Map.of("task", "demo.sleep", "queue", queue, "options", options));
    try {
      browser.open("queues/" + queue);
      browser.awaitText("Waiting\n1\n");
      browser.open("limits");
      browser.awaitText("late-payer paused");
    } finally {
      post("tasks/" + id + "/cancel", Map.of());
    }
  }

  @Test
  void cancelledItemsDoNotCountAsFailed() {
    Map<String, Object> group = new LinkedHashMap<>();
    group.put("task", "by.group");
    group.put("queue", QUEUE + "-keys");
    group.put("items", List.of(1, 2, 3));
    String id = post("groups", group);
    post("groups/" + id + "/cancel", Map.of());

    browser.open("groups/" + id);

    browser.awaitText("0 succeeded\n3 cancelled\nof 3 items");
  }

  @Test
  void theItemsOfChunksCountUnderTheirErrorAndAVainRetryOfThemSaysSo() {
    Map<String, Object> group = new LinkedHashMap<>();
    group.put("task", "demo.fail");
    group.put("chunkSize", 2);
    group.put("items", List.of("chunked 1", "chunked 2", "chunked 3", "apart"));
    get("groups/" + post("groups", group) + "?wait=30s");
    String error = fingerprintOf("chunked ?");

    browser.open("errors");
    browser.awaitText("chunked");
    assertThat(browser.text("tr:has(a[href$='%s'])".formatted(error))).contains("3 ×");
    browser.open("tasks?state=FAILED&q=fingerprint:" + error);
    browser.awaitText("2 of 2 items failed; 2 × ");
    browser.awaitText("chunked 3; 1 × ");

    browser.click("Run all again");
    browser.awaitText("None of these tasks can run again here");
    browser.press(ESCAPE);
  }

  private static String fingerprintOf(String message) {
    return get("errors?task=demo.fail")
        .path("errors")
        .valueStream()
        .filter(error -> error.path("message").asString().equals(message))
        .map(error -> error.path("fingerprint").asString())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aGroupWithoutFailuresIsNotSearchedForThem() {
    Map<String, Object> group = new LinkedHashMap<>();
    group.put("task", "demo.sleep");
    group.put("items", List.of(0));
    String id = post("groups", group);
    browser.inject("performance.clearResourceTimings()");

    browser.open("groups/" + id);

    browser.awaitText("1 succeeded");
    assertThat(
            browser.inject("performance.getEntriesByType('resource').map(one => one.name).join()"))
        .contains("group=" + id)
        .doesNotContain("group=" + id + "&state=");
  }

  @Test
  void theCountsOfAllTasksDoNotStandAboveASearch() {
    browser.open("tasks");
    Deadline.await(
        "the states have counts", Deadline.TASK, () -> browser.count(".states small") > 0);

    browser.open("tasks?q=demo.fail");

    browser.awaitText("Clear");
    awaitSign("live");
    assertThat(browser.count(".states small")).isZero();
  }

  @Test
  void aLongNameWrapsInADialogAndInANoticeOnAPhone() {
    String id = "long".repeat(20);
    put("schedules/" + id, Map.of("task", "by.phone", "when", YEARLY));
    post("schedules/" + id + "/pause", Map.of("note", id));
    browser.open("schedules/" + id);
    browser.awaitText("Missed ticks");
    browser.show(390, "light");
    try {
      assertThat(browser.scrollsSideways()).as("the notice overflows").isFalse();
      browser.click("Run now");
      browser.awaitText("in addition to its ticks");

      assertThat(
              browser.inject(
                  "[...document.querySelectorAll('dialog')].every(one => one.scrollWidth <= one.clientWidth)"))
          .contains("true");
    } finally {
      browser.press(ESCAPE);
      browser.show(1280, "light");
    }
  }

  @Test
  void pastTicksAreChosenInANamedZone() {
    browser.open("schedules/nightly");
    browser.click("Run past ticks");
    browser.awaitText("Count them");
    assertThat(browser.text("dialog")).containsPattern("From \\([\\w/]+\\)");

    browser.click("Count them");

    browser.awaitText("Ticks that have run are left out");
    browser.press(ESCAPE);
  }

  @Test
  void wrongJsonIsRefusedWithTheNameOfItsField() {
    browser.open("try");
    browser.fill("task", "by.json");
    browser.fill("kwargs", "{oops");
    browser.click("Run");
    browser.awaitText("Keyword arguments (JSON object): ");

    browser.open("schedules/nightly");
    browser.click("Edit");
    browser.fill("text", "{oops");
    browser.click("Save");
    browser.awaitText("Definition (JSON): ");
  }

  @Test
  void theNextRunsOfAScheduleHaveTheirZone() {
    browser.open("schedules/nightly");
    browser.awaitText("Missed ticks");

    assertThat(browser.text()).containsPattern("\\d\\d:00:00 [A-Z]{3}");
  }
}
