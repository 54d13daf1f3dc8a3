package dev.warren.benchmark;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;

/** Single tasks over REST, by so many callers. Each caller sends one after the other. */
final class RestTaskLoad implements Load {

  private static final String TASKS = "/api/v1/tasks";
  private static final String WAIT = "?wait=10s";

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Function<String, HttpRequest> posts;
  private final Call call;

  /** What a caller does for one task. Fails at an unexpected answer. */
  private interface Call {
    void make(HttpClient http, HttpRequest post) throws IOException, InterruptedException;
  }

  private RestTaskLoad(Function<String, HttpRequest> posts, Call call) {
    this.posts = posts;
    this.call = call;
  }

  /**
   * Callers only post. The target of a round is a server's address, so all servers share one
   * client.
   */
  static RestTaskLoad posting() {
    return new RestTaskLoad(address -> post(address + TASKS, ""), RestTaskLoad::submit);
  }

  /** Callers post, and wait for the result with a second request. */
  static RestTaskLoad polling(String address) {
    return new RestTaskLoad(
        queue -> post(address + TASKS, field(queue)),
        (http, post) -> {
          String task = submit(http, post).headers().firstValue("Location").orElseThrow();
          awaitResult(http, HttpRequest.newBuilder(post.uri().resolve(task + WAIT)).build());
        });
  }

  /** Callers post and wait in one request. */
  static RestTaskLoad waiting(String address) {
    return new RestTaskLoad(
        queue -> post(address + TASKS + WAIT, field(queue)), RestTaskLoad::awaitResult);
  }

  private static String field(String queue) {
    return ",\"queue\":\"" + queue + "\"";
  }

  private static HttpRequest post(String uri, String moreFields) {
    return HttpRequest.newBuilder(URI.create(uri))
        .header("Content-Type", "application/json")
        .POST(
            BodyPublishers.ofString(
                "{\"task\":\"text.word_count\",\"args\":[\"one two three\"]" + moreFields + "}"))
        .build();
  }

  @Override
  public RemoteClient.Round round(String target, int callers, Duration time) throws Exception {
    HttpRequest post = posts.apply(target);
    long began = System.nanoTime();
    long[] each =
        Callers.run(
            callers,
            time,
            () -> {
              long now = System.nanoTime();
              call.make(http, post);
              return System.nanoTime() - now;
            });
    return RemoteClient.Round.of(
        each.length, Latencies.of(each, (System.nanoTime() - began) / 1e9));
  }

  private static HttpResponse<String> submit(HttpClient http, HttpRequest post)
      throws IOException, InterruptedException {
    return send(http, post, answer -> answer.statusCode() == 202);
  }

  private static void awaitResult(HttpClient http, HttpRequest request)
      throws IOException, InterruptedException {
    send(http, request, answer -> answer.body().contains("\"result\":3"));
  }

  private static HttpResponse<String> send(
      HttpClient http, HttpRequest request, Predicate<HttpResponse<String>> isExpected)
      throws IOException, InterruptedException {
    HttpResponse<String> answer = http.send(request, BodyHandlers.ofString());
    if (!isExpected.test(answer)) {
      throw new IllegalStateException(answer.statusCode() + " " + answer.body());
    }
    return answer;
  }

  @Override
  public void close() {}
}
