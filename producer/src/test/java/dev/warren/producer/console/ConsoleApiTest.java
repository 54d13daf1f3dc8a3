package dev.warren.producer.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.producer.web.ApiTest;
import dev.warren.producer.web.Http;
import java.net.http.HttpRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;

/** How the producer serves the console's files. */
@ApiTest
class ConsoleApiTest {

  private final Http http;

  ConsoleApiTest(@LocalServerPort int port) {
    this.http = new Http(port);
  }

  private HttpRequest.Builder head(String path) {
    return http.request(path).method("HEAD", HttpRequest.BodyPublishers.noBody());
  }

  @Test
  void theRootLeadsToTheConsole() throws Exception {
    assertThat(http.get("/").header("Location")).isEqualTo("ui/");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/ui/", "/ui/app.js", "/ui/lib/lit-html.js", "/ui/lib/directives/repeat.js"})
  void aBrowserKeepsAFileUntilItsContentChanges(String path) throws Exception {
    Http.Answer file = http.send(head(path));

    assertThat(file.header("Cache-Control")).isEqualTo("no-cache");
    assertThat(file.header("Last-Modified")).isEmpty();
    assertThat(http.raw("GET " + path + " HTTP/1.0\r\nHost: localhost\r\n\r\n"))
        .contains("X-Content-Type-Options: nosniff", "Referrer-Policy: no-referrer");
    assertThat(http.send(head(path).header("If-None-Match", file.header("ETag"))).status())
        .isEqualTo(304);
  }

  @Test
  void noOtherFileOfTheLibraryIsServed() throws Exception {
    http.get("/ui/lib/static.js").isProblem(404, "not-found");
  }
}
