package dev.warren.worker.autoconfigure;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.concurrent.Threads;
import dev.warren.worker.runtime.WorkerHealth;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Serves health checks and metrics of a worker without a web server:
 *
 * <ul>
 *   <li>{@code /livez}: 200 while the worker's main loop turns, else 503. An unavailable broker
 *       does not change the answer.
 *   <li>{@code /readyz}: 200 while the worker takes tasks, else 503 with the reason.
 *   <li>{@code /metrics}: the meters in Prometheus' text format; 404 without a registry for it.
 * </ul>
 */
final class ManagementServer implements SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(ManagementServer.class);
  private static final int THREADS = 2;
  private static final String PLAIN = "text/plain; version=0.0.4; charset=utf-8";

  /** The only format with exemplars, which name the trace of a measured task. */
  private static final String OPEN_METRICS =
      "application/openmetrics-text; version=1.0.0; charset=utf-8";

  private final InetSocketAddress address;
  private final WorkerHealth health;
  private final @Nullable UnaryOperator<String> metrics;
  private volatile @Nullable HttpServer server;

  /**
   * @param metrics returns the meters as text of a content type; null if there is no registry for
   *     it
   */
  ManagementServer(
      InetSocketAddress address, WorkerHealth health, @Nullable UnaryOperator<String> metrics) {
    this.address = address;
    this.health = health;
    this.metrics = metrics;
  }

  @Override
  public void start() {
    HttpServer created;
    try {
      created = HttpServer.create(address, 0);
    } catch (IOException e) {
      throw new ConfigurationException(
          "warren.worker.management.port: cannot listen on %s:%d: %s"
              .formatted(address.getHostString(), address.getPort(), e.getMessage()),
          e);
    }
    ExecutorService threads =
        Executors.newFixedThreadPool(THREADS, Threads.named("warren-management"));
    created.setExecutor(threads);
    created.createContext(
        "/livez",
        exchange ->
            check(exchange, "alive", health.isAlive() ? null : "the main loop does not turn"));
    created.createContext("/readyz", exchange -> check(exchange, "ready", health.reasonNotReady()));
    created.createContext("/metrics", this::metrics);
    created.start();
    server = created;
    log.info(
        "health checks and metrics: http://{}:{}",
        address.getHostString(),
        created.getAddress().getPort());
  }

  private static void check(HttpExchange exchange, String good, @Nullable String bad)
      throws IOException {
    answer(exchange, bad == null ? 200 : 503, (bad == null ? good : bad) + "\n");
  }

  private void metrics(HttpExchange exchange) throws IOException {
    if (metrics == null) {
      answer(exchange, 404, "add the dependency io.micrometer:micrometer-registry-prometheus\n");
    } else {
      String accept = String.valueOf(exchange.getRequestHeaders().getFirst("Accept"));
      String type = accept.contains("application/openmetrics-text") ? OPEN_METRICS : PLAIN;
      exchange.getResponseHeaders().set("Content-Type", type);
      answer(exchange, 200, metrics.apply(type));
    }
  }

  private static void answer(HttpExchange exchange, int status, String text) throws IOException {
    try (exchange) {
      boolean isRead =
          exchange.getRequestMethod().equals("GET") || exchange.getRequestMethod().equals("HEAD");
      byte[] body = text.getBytes(StandardCharsets.UTF_8);
      if (!isRead) {
        exchange.sendResponseHeaders(405, -1);
      } else if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.sendResponseHeaders(status, -1);
      } else {
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
      }
    }
  }

  @Override
  public void stop() {
    HttpServer running = server;
    if (running != null) {
      running.stop(0);
      ((ExecutorService) running.getExecutor()).shutdownNow();
      server = null;
    }
  }

  @Override
  public boolean isRunning() {
    return server != null;
  }

  /** Stops after the worker, so that a worker that drains still answers. */
  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }
}
