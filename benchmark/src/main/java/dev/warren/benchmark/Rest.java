package dev.warren.benchmark;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A client of an engine's REST API. */
@NullMarked
final class Rest {
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String address;

  Rest(String address) {
    this.address = address;
  }

  HttpResponse<String> send(String method, String path, String json)
      throws IOException, InterruptedException {
    HttpRequest.Builder request = to(path).header("Content-Type", "application/json");
    return http.send(
        request.method(method, BodyPublishers.ofString(json)).build(), BodyHandlers.ofString());
  }

  String get(String path) throws IOException, InterruptedException {
    HttpRequest request = to(path).header("Accept", "application/json").build();
    return http.send(request, BodyHandlers.ofString()).body();
  }

  /** Reads the results of the group at a path, and counts the lines that match. */
  long countResults(String group, Predicate<String> wanted)
      throws IOException, InterruptedException {
    HttpRequest request = to(group + "/results").header("Accept", "application/x-ndjson").build();
    try (Stream<String> lines = http.send(request, BodyHandlers.ofLines()).body()) {
      return lines.filter(wanted).count();
    }
  }

  private HttpRequest.Builder to(String path) {
    return HttpRequest.newBuilder(URI.create(address + path));
  }
}
