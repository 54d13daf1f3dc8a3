package dev.warren.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.StoredTasks;
import dev.warren.StreamEvent;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.Warren;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.upgrade.SiteJournal.Call;
import dev.warren.it.upgrade.SiteJournal.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ConditionTimeoutException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.JsonNode;

/** The database of a {@link SiteApplication}, with the test's ways to call and judge its tasks. */
final class Site {

  /** The setting of an engine that defines the site's limit. */
  static final String LIMIT_SETTING = "warren.limits." + SiteCall.LIMIT + ".concurrent";

  private static final String TASKS = "/api/v1/tasks";
  private static final String STREAMED = "streamed-rest-1";

  final String url = TestPostgres.shared().newDatabase();
  final SiteJournal journal =
      new SiteJournal(
          new JdbcTemplate(
              new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD)),
          "");

  /** The settings of the application on the old or the new side. */
  Map<String, String> settings(String broker, String side) {
    return new HashMap<>(
        Map.of(
            "spring.rabbitmq.addresses",
            broker,
            "spring.datasource.url",
            url,
            "spring.datasource.username",
            TestPostgres.USER,
            "spring.datasource.password",
            TestPostgres.PASSWORD,
            "warren.jdbc.create-tables",
            "true",
            "spring.application.version",
            side,
            "site.side",
            side));
  }

  /** Makes a call over REST, and returns its id. */
  String post(Rest rest, String tag, Duration wait) {
    TaskCall<String> call = SiteCall.of(tag).call(tag, wait);
    String key = call.idempotencyKey();
    String id =
        TaskApi.id(
            rest.post(
                TASKS,
                key == null ? Map.of() : Map.of("Idempotency-Key", key),
                Map.of(
                    "task",
                    call.task().name(),
                    "args",
                    call.args(),
                    "options",
                    call.storedOptions())));
    journal.accept(tag, id);
    return id;
  }

  /** Brings each of the {@link HalfDoneTasks} to the point at which it needs the new side. */
  void beginHalfDoneTasks(Rest rest, Duration wait) {
    String held = post(rest, "held-rest-1", wait);
    post(rest, STREAMED, wait);
    post(rest, "mapped-rest-1", wait);
    Deadline.awaitAsserted(
        "a task is held, and a stream and a map are half done",
        Deadline.HEALED,
        () -> {
          assertThat(rest.get(TASKS + "/" + held).json().at("/waitingFor/reason").asString(""))
              .isEqualTo("repair");
          assertThat(states(rest, "site.streamed")).containsExactly("SCHEDULED");
          assertThat(states(rest, "site.mapped")).containsExactly("SCHEDULED");
          assertThat(states(rest, "site.item")).containsExactlyInAnyOrder("SUCCEEDED", "RETRYING");
        });
  }

  private static List<String> states(Rest rest, String task) {
    return rest.get(TASKS + "?task=" + task)
        .json()
        .path("tasks")
        .valueStream()
        .map(one -> one.path("state").asString())
        .toList();
  }

  /** Lets the stream end, and checks that it has what both sides wrote. */
  void finishStream(String broker) throws Exception {
    String text =
        journal
            .jdbc()
            .queryForObject("select id from accepted where tag = ?", String.class, STREAMED);
    TaskId<Object> id = TaskId.of(text);
    try (Warren warren = Warren.connect(broker)) {
      StoredTasks tasks = warren.stored();
      tasks.signal(id, SiteTasks.APPROVED, STREAMED);
      tasks.result(id).get(Deadline.HEALED);
      assertThat(tasks.value(id, HalfDoneTasks.TAG)).contains(STREAMED);
      assertThat(tasks.follow(id, HalfDoneTasks.WORDS, 0))
          .extracting(event -> ((StreamEvent.Chunk<String>) event).value())
          .containsExactly("before", "after");
    }
  }

  static void signal(Rest rest, String id, String tag) {
    Rest.Answer answer = rest.post(TASKS + "/" + id + "/signals/" + SiteTasks.APPROVED.name(), tag);
    assertThat(answer.status()).as(answer.body()).isBetween(200, 299);
  }

  /** Each accepted call succeeds, and has its effects once, in its order and within its limit. */
  void assertAllSucceed(Rest rest, Duration limit) {
    List<Call> calls = journal.calls();
    List<Call> open = new ArrayList<>(calls);
    SoftAssertions softly = new SoftAssertions();
    try {
      Deadline.await(
          "all calls end, and the outbox is empty",
          limit,
          () -> {
            while (!open.isEmpty() && hasEnded(rest, open.get(0), softly)) {
              open.remove(0);
            }
            return open.isEmpty() && journal.count("warren_outbox") == 0;
          });
    } catch (ConditionTimeoutException e) {
      softly.fail(e.getMessage());
      open.removeIf(call -> hasEnded(rest, call, softly));
      for (Call call : open) {
        softly.fail("%s is stuck: %s", call, rest.get(TASKS + "/" + call.id() + "/why").body());
      }
    }
    Map<String, List<Effect>> byTag = journal.effectsByTag();
    for (Call call : calls) {
      List<Effect> effects = byTag.getOrDefault(call.tag(), List.of());
      softly
          .assertThat(effects.stream().map(Effect::what).toList())
          .as("%s: %s; %s", call, effects, byTag.getOrDefault(call.id(), List.of()))
          .isEqualTo(SiteCall.of(call.tag()).effects());
      softly
          .assertThat(effects.stream().map(Effect::detail).filter(key -> !key.isEmpty()).distinct())
          .as("the idempotency keys of a step of %s: %s", call, effects)
          .hasSizeLessThan(2);
    }
    assertTurns(calls, softly);
    softly.assertAll();
  }

  private static boolean hasEnded(Rest rest, Call call, SoftAssertions softly) {
    JsonNode task = rest.get(TASKS + "/" + call.id()).json();
    if (!task.path("state").asString("").matches("SUCCEEDED|FAILED|REVOKED|EXPIRED")) {
      return false;
    }
    softly.assertThat(task.path("result").asString("")).as("%s", task).isEqualTo(call.tag());
    return true;
  }

  private void assertTurns(List<Call> calls, SoftAssertions softly) {
    List<String> turns = journal.effects().stream().map(Effect::tag).toList();
    List<String> tags = calls.stream().map(Call::tag).toList();
    for (String series : tags.stream().map(SiteCall::series).distinct().toList()) {
      if (SiteCall.of(series) == SiteCall.ORDERED) {
        Predicate<String> ofKey = tag -> SiteCall.series(tag).equals(series);
        softly
            .assertThat(turns.stream().filter(ofKey).toList())
            .as("begins and ends of %s", series)
            .isEqualTo(twice(tags.stream().filter(ofKey)));
      }
    }
    List<String> limited = turns.stream().filter(tag -> tag.startsWith("limited-")).toList();
    softly
        .assertThat(limited)
        .as("begins and ends under the limit")
        .isEqualTo(twice(limited.stream().distinct()));
  }

  private static List<String> twice(Stream<String> tags) {
    return tags.flatMap(tag -> Stream.of(tag, tag)).toList();
  }
}
