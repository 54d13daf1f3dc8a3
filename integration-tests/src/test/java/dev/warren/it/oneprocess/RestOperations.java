package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Rest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The operations of the REST API. */
record RestOperations(Rest rest) implements Operations {

  private static final String API = "/api/v1/";

  private static JsonNode granted(Rest.Answer answer) {
    assertThat(answer.status()).as(answer.body()).isLessThan(500);
    if (answer.status() >= 400) {
      throw new Refused(answer.body());
    }
    return answer.json();
  }

  private JsonNode get(String path) {
    return granted(rest.get(API + path));
  }

  private JsonNode post(String path, Object body) {
    return granted(rest.post(API + path, body));
  }

  private static Map<String, Object> call(String task, String tag, Map<String, ?> more) {
    Map<String, Object> options = new HashMap<>(more);
    options.put("labels", Map.of("tag", tag));
    return Map.of("task", task, "args", List.of(tag), "options", options);
  }

  /** Returns false if the answer is this problem. */
  private static boolean unless(String problem, Rest.Answer answer) {
    if (answer.status() >= 400 && answer.problem().equals(problem)) {
      return false;
    }
    granted(answer);
    return true;
  }

  @Override
  public String submit(String task, String tag, String idempotencyKey) {
    return granted(
            rest.post(
                API + "tasks",
                Map.of("Idempotency-Key", idempotencyKey),
                call(task, tag, Map.of())))
        .path("id")
        .asString();
  }

  @Override
  public String state(String id) {
    JsonNode task = get("tasks/" + id);
    return task.at("/waitingFor/reason").asString("").equals("repair")
        ? "HELD"
        : task.path("state").asString();
  }

  @Override
  public boolean cancel(String id) {
    return rest.post(API + "tasks/" + id + "/cancel", Map.of()).status() == 202;
  }

  @Override
  public String retryUnlessRetried(String id) {
    Rest.Answer answer = rest.post(API + "tasks/" + id + "/retry?unlessRetried=true", Map.of());
    return unless("already-retried", answer) ? answer.json().path("id").asString() : null;
  }

  @Override
  public void signal(String id, Object value) {
    granted(
        rest.post(
            API + "tasks/" + id + "/signals/go",
            "application/json",
            JsonMapper.shared().writeValueAsString(value)));
  }

  @Override
  public String signalOrStart(String task, String tag, String value) {
    Object receiver = call(task, tag, Map.of("unique", tag));
    return post("signals/start", Map.of("name", "go", "value", value, "receiver", receiver))
        .path("id")
        .asString();
  }

  @Override
  public boolean resume(String id) {
    return unless("not-held", rest.post(API + "tasks/" + id + "/resume", Map.of()));
  }

  @Override
  public boolean fail(String id) {
    return unless("not-held", rest.post(API + "tasks/" + id + "/fail", Map.of()));
  }

  @Override
  public List<String> steps(String id) {
    return get("tasks/" + id + "/steps")
        .path("steps")
        .valueStream()
        .map(step -> step.path("name").asString() + " " + step.path("state").asString())
        .toList();
  }

  @Override
  public List<String> search(String text) {
    return get("tasks?q=" + URLEncoder.encode(text, StandardCharsets.UTF_8))
        .path("tasks")
        .valueStream()
        .map(task -> task.path("id").asString())
        .toList();
  }

  @Override
  public void retryAll(String search) {
    JsonNode dryRun = post("bulk", Map.of("action", "retry", "filter", search, "dryRun", true));
    post("bulk", Map.of("action", "retry", "filter", search, "token", dryRun.path("token")));
  }

  @Override
  public void pauseQueue(String queue) {
    post("queues/" + queue + "/pause", Map.of("reason", "a test"));
  }

  @Override
  public void resumeQueue(String queue) {
    post("queues/" + queue + "/resume", Map.of());
  }

  @Override
  public void putLimit(String name, int concurrent) {
    granted(rest.put(API + "limits/" + name, "{\"concurrent\":" + concurrent + "}"));
  }

  @Override
  public Integer limit(String name) {
    Rest.Answer answer = rest.get(API + "limits/" + name);
    return unless("limit-not-found", answer) ? answer.json().path("concurrent").asInt() : null;
  }

  @Override
  public boolean deleteLimit(String name) {
    return unless("limit-not-found", rest.delete(API + "limits/" + name));
  }

  @Override
  public void putSchedule(String id, String task, String tag) {
    Map<String, Object> schedule = new HashMap<>(call(task, tag, Map.of()));
    schedule.put("when", List.of(Map.of("cron", "0 0 29 2 *")));
    granted(rest.put(API + "schedules/" + id, JsonMapper.shared().writeValueAsString(schedule)));
  }

  @Override
  public String runSchedule(String id) {
    return post("schedules/" + id + "/run", Map.of()).path("id").asString();
  }

  @Override
  public void deleteSchedule(String id) {
    granted(rest.delete(API + "schedules/" + id));
  }
}
