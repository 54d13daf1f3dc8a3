package dev.warren.it.rest;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A reverse proxy that offers a producer below {@value #PREFIX}. */
final class PrefixProxy implements AutoCloseable {

  private static final String PREFIX = "/ops/jobs";
  private static final Set<String> OWN_HEADERS =
      Set.of("Host", "Connection", "Content-length", "Transfer-encoding");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

  /** A stream of events keeps its thread for as long as its page is open. */
  private final ExecutorService threads = Executors.newCachedThreadPool();

  PrefixProxy(String producer) throws IOException {
    server.createContext(PREFIX, exchange -> forward(exchange, producer));
    server.setExecutor(threads);
    server.start();
  }

  String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + PREFIX;
  }

  private void forward(HttpExchange exchange, String producer) throws IOException {
    String path = exchange.getRequestURI().toString().substring(PREFIX.length());
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(producer + path))
            .method(
                exchange.getRequestMethod(),
                BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()))
            .header("X-Forwarded-Prefix", PREFIX)
            .header("X-Forwarded-Host", exchange.getRequestHeaders().getFirst("Host"));
    exchange.getRequestHeaders().entrySet().stream()
        .filter(header -> !OWN_HEADERS.contains(header.getKey()))
        .forEach(header -> request.header(header.getKey(), header.getValue().get(0)));
    HttpResponse<InputStream> answer =
        client.sendAsync(request.build(), BodyHandlers.ofInputStream()).join();
    try (exchange;
        InputStream body = answer.body()) {
      answer.headers().map().forEach(exchange.getResponseHeaders()::put);
      OWN_HEADERS.forEach(exchange.getResponseHeaders()::remove);
      boolean hasBody = answer.statusCode() != 204 && answer.statusCode() != 304;
      exchange.sendResponseHeaders(answer.statusCode(), hasBody ? 0 : -1);
      byte[] buffer = new byte[8192];
      for (int count = body.read(buffer); count > 0; count = body.read(buffer)) {
        exchange.getResponseBody().write(buffer, 0, count);
        exchange.getResponseBody().flush();
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
