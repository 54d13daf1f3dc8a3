package dev.warren.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Submits tasks over REST, to the server that the argument {@code address} names. */
@NullMarked
final class RestJobs {
  static final String PATH = "/api/v1/tasks";

  private static final Pattern RESULT = Pattern.compile("\"result\":\\[(\\d+),(\\d+)]");

  private static final byte[] BODY = body(WarrenCaller.ARGUMENT);
  private static final byte[] BODY_10_KB = body(randomText(10_000));
  private static final byte[] BODY_100_KB = body(randomText(100_000));

  private final URI tasks;

  RestJobs(Arguments arguments) {
    tasks = URI.create(arguments.text("address", "") + PATH);
    System.setProperty("http.maxConnections", "1000"); // that are kept alive
  }

  /** See {@link StoredLoad.Jobs#submit}. */
  Callable<long[]> submit(Set<Way> way) {
    String answer = post(Way.waits(way) ? URI.create(tasks + "?wait=30s") : tasks, body(way));
    return () -> {
      Matcher result = RESULT.matcher(answer);
      if (!result.find()) {
        throw new IllegalStateException("no result in " + answer);
      }
      return new long[] {Long.parseLong(result.group(1)), Long.parseLong(result.group(2))};
    };
  }

  private static byte[] body(Set<Way> way) {
    if (way.contains(Way.ARGUMENT_100_KB)) {
      return varied(BODY_100_KB);
    }
    return way.contains(Way.ARGUMENT_10_KB) ? varied(BODY_10_KB) : BODY;
  }

  /** Changes a few letters, because Warren sends an argument once if a whole batch has it. */
  private static byte[] varied(byte[] body) {
    byte[] copy = body.clone();
    byte[] letters =
        HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()).getBytes(UTF_8);
    System.arraycopy(letters, 0, copy, copy.length / 2, letters.length);
    return copy;
  }

  private static byte[] body(String argument) {
    return "{\"task\":\"%s\",\"args\":[\"%s\"]}"
        .formatted(NothingWorker.TIMED.name(), argument)
        .getBytes(UTF_8);
  }

  /** Returns text that PostgreSQL cannot compress, the same in every process. */
  private static String randomText(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return Base64.getUrlEncoder().encodeToString(bytes).substring(0, length);
  }

  /** By the JDK's older client, which takes less of the processors that the servers need. */
  private static String post(URI address, byte[] json) {
    try {
      URLConnection request = address.toURL().openConnection(Proxy.NO_PROXY);
      request.setDoOutput(true);
      request.setRequestProperty("Content-Type", "application/json");
      request.setRequestProperty("Accept", "application/json");
      request.getOutputStream().write(json);
      try (InputStream body = request.getInputStream()) { // throws at a status of 400 or more
        return new String(body.readAllBytes(), UTF_8);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
