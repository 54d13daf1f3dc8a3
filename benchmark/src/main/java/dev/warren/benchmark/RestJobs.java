package dev.warren.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Submits tasks over REST, to the server that the argument {@code address} names. */
@NullMarked
final class RestJobs {
  static final String PATH = "/api/v1/tasks";

  private static final Pattern RESULT = Pattern.compile("\"result\":\\[(\\d+),(\\d+)]");

  private static final byte[] BODY =
      "{\"task\":\"%s\",\"args\":[\"%s\"]}"
          .formatted(NothingWorker.TIMED.name(), WarrenCaller.ARGUMENT)
          .getBytes(UTF_8);

  private final URI tasks;

  RestJobs(Arguments arguments) {
    tasks = URI.create(arguments.text("address", "") + PATH);
    System.setProperty("http.maxConnections", "1000"); // that are kept alive
  }

  /** See {@link StoredLoad.Jobs#submit}. */
  Callable<long[]> submit(Set<Way> way) {
    String answer = post(Way.waits(way) ? URI.create(tasks + "?wait=30s") : tasks);
    return () -> {
      Matcher result = RESULT.matcher(answer);
      if (!result.find()) {
        throw new IllegalStateException("no result in " + answer);
      }
      return new long[] {Long.parseLong(result.group(1)), Long.parseLong(result.group(2))};
    };
  }

  /** By the JDK's older client, which takes less of the processors that the servers need. */
  private static String post(URI address) {
    try {
      URLConnection request = address.toURL().openConnection(Proxy.NO_PROXY);
      request.setDoOutput(true);
      request.setRequestProperty("Content-Type", "application/json");
      request.setRequestProperty("Accept", "application/json");
      request.getOutputStream().write(BODY);
      try (InputStream body = request.getInputStream()) { // throws at a status of 400 or more
        return new String(body.readAllBytes(), UTF_8);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
