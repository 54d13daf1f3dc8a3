package dev.warren.producer.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.Await;
import dev.warren.engine.MapTaskStore;
import dev.warren.engine.Tasks;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.result.TaskWatch;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.NotAcceptedException.Reason;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.producer.web.ApiTest;
import dev.warren.producer.web.Http;
import dev.warren.producer.web.Http.Answer;
import dev.warren.producer.web.ScriptedDispatch;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Submitting a task and waiting for its end in one request. */
@ApiTest
class SubmitAndWaitTest {

  private final Http http;
  private final ScriptedDispatch dispatch;
  private final MapTaskStore store;
  private final TaskWatch taskWatch;
  private final ExecutorService callers = Executors.newCachedThreadPool();

  @Autowired
  SubmitAndWaitTest(
      @LocalServerPort int port,
      ScriptedDispatch dispatch,
      MapTaskStore store,
      TaskWatch taskWatch) {
    this.http = new Http(port);
    this.dispatch = dispatch;
    this.store = store;
    this.taskWatch = taskWatch;
  }

  @AfterEach
  void nobodyWaitsOn() throws InterruptedException {
    callers.shutdownNow();
    Await.until("nobody waits", () -> taskWatch.count() == 0);
  }

  @Test
  void theAnswerHasTheResultOfATaskThatFinishesInTime() throws Exception {
    Future<Answer> waiting = callers.submit(() -> post("?wait=30s"));
    StoredTask task = submitted();

    taskWatch.changed(Tasks.succeeded(task, "4"));

    Answer answer = waiting.get(10, TimeUnit.SECONDS);
    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.json().path("result").asInt()).isEqualTo(4);
    assertThat(answer.header("Location")).endsWith("/api/v1/tasks/" + task.id());
  }

  @Test
  void theHeaderPreferAsksForAWaitToo() throws Exception {
    var request = request("").header("Prefer", "wait=30");
    Future<Answer> waiting = callers.submit(() -> http.send(request));

    taskWatch.changed(Tasks.succeeded(submitted(), "4"));

    assertThat(waiting.get(10, TimeUnit.SECONDS).status()).isEqualTo(200);
  }

  @Test
  void aTaskThatTakesLongerIsAccepted() throws Exception {
    Answer answer = post("?wait=100ms");

    assertThat(answer.status()).isEqualTo(202);
    assertThat(answer.json().path("state").asString()).isEqualTo("QUEUED");
  }

  @Test
  void aResultThatComesBeforeTheBrokersAnswerIsNotLost() throws Exception {
    CompletableFuture<Submitted> confirm = dispatch.answersLater();
    Future<Answer> waiting = callers.submit(() -> post("?wait=30s"));
    StoredTask task = submitted();
    taskWatch.changed(Tasks.succeeded(task, "4"));

    assertThat(waiting.isDone()).isFalse();
    confirm.complete(new Submitted(task, false));

    assertThat(waiting.get(10, TimeUnit.SECONDS).json().path("result").asInt()).isEqualTo(4);
  }

  @Test
  void aRepeatedRequestWaitsForTheFirstOnesTask() throws Exception {
    StoredTask first = Tasks.queued();
    store.put(first);
    dispatch.answersWith(new Submitted(first, true));
    Future<Answer> waiting = callers.submit(() -> post("?wait=30s"));
    Await.until("it is submitted", () -> !dispatch.ids.isEmpty());

    store.put(Tasks.succeeded(first, "4")); // the watch finds it

    Answer answer = waiting.get(10, TimeUnit.SECONDS);
    assertThat(answer.json().path("id").asString()).isEqualTo(first.id().toString());
    assertThat(answer.header("Idempotent-Replayed")).isEqualTo("true");
  }

  @Test
  void aPromptAnswerIsNotSentInChunks() throws Exception {
    assertThat(post("").header("Content-Length")).isNotEmpty();
  }

  @Test
  void aRefusalDoesNotWait() throws Exception {
    dispatch.refuses(Reason.QUEUE_FULL);

    post("?wait=30s").isProblem(429, "queue-full");
  }

  @Test
  void aCallerWhoWaitsLongerThanItsThreadIsHeldGetsTheSameAnswer() throws Exception {
    Answer answer = post("?wait=600ms");

    assertThat(answer.status()).isEqualTo(202);
    assertThat(answer.json().path("state").asString()).isEqualTo("QUEUED");
    assertThat(answer.header("Cache-Control")).isEqualTo("no-store");
  }

  @Test
  void aLateRefusalIsAProblemToo() throws Exception {
    dispatch
        .answersLater()
        .completeAsync(
            () -> {
              throw new NotAcceptedException(Reason.QUEUE_FULL, "full");
            },
            CompletableFuture.delayedExecutor(600, TimeUnit.MILLISECONDS));

    post("?wait=30s").isProblem(429, "queue-full");
  }

  private StoredTask submitted() throws InterruptedException {
    Await.until("it is submitted", () -> !dispatch.ids.isEmpty());
    return StoredTask.submitted(
        dispatch.ids.get(0), "demo.sleep", "tasks", TaskOptions.NONE, Tasks.NOON, null);
  }

  private Answer post(String query) throws IOException, InterruptedException {
    return http.send(request(query));
  }

  private HttpRequest.Builder request(String query) {
    return http.request("/api/v1/tasks" + query)
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString("{\"task\":\"demo.sleep\"}"));
  }
}
