package dev.warren.benchmark;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Groups of so many items over REST, one after the other, until all results are read. */
final class RestGroupLoad implements Load {

  private static final JsonMapper JSON = new JsonMapper();
  private static final String GROUPS = "/api/v1/groups";

  private final Rest rest;

  RestGroupLoad(String address) {
    this.rest = new Rest(address);
  }

  @Override
  public RemoteClient.Round round(String queue, int items, Duration time) throws Exception {
    LongStream.Builder nanos = LongStream.builder();
    double seconds = 0;
    long all = 0;
    for (; all == 0 || seconds < time.toMillis() / 1e3; all += items) {
      double read = run(queue, items);
      nanos.add((long) (read * 1e9));
      seconds += read;
    }
    return RemoteClient.Round.of(all, nanos.build().toArray(), seconds);
  }

  /** Returns the seconds from the request until the last result is read. */
  private double run(String queue, int items) throws IOException, InterruptedException {
    String body =
        IntStream.range(0, items)
            .mapToObj(i -> "\"item number " + i + "\"")
            .collect(
                Collectors.joining(
                    ",",
                    "{\"task\":\"text.word_count\",\"queue\":\"" + queue + "\",\"items\":[",
                    "]}"));
    long began = System.nanoTime();
    HttpResponse<String> answer = rest.send("POST", GROUPS, body);
    if (answer.statusCode() != 202) {
      throw new IllegalStateException(answer.statusCode() + " " + answer.body());
    }
    String id = JSON.readTree(answer.body()).path("id").asString();
    awaitEnd(id);
    long results = rest.countResults(GROUPS + "/" + id, line -> line.contains("\"result\":3"));
    if (results != items) {
      throw new IllegalStateException(results + " results of " + items);
    }
    return (System.nanoTime() - began) / 1e9;
  }

  private void awaitEnd(String id) throws IOException, InterruptedException {
    for (String state = "RUNNING"; !state.equals("SUCCEEDED"); ) {
      JsonNode view = JSON.readTree(rest.get(GROUPS + "/" + id + "?wait=5s"));
      state = view.path("state").asString();
      if (state.equals("FAILED") || state.equals("REVOKED")) {
        throw new IllegalStateException(view.toString());
      }
      if (!state.equals("SUCCEEDED")) {
        TimeUnit.MILLISECONDS.sleep(20);
      }
    }
  }

  @Override
  public void close() {}
}
