package dev.warren.producer.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.producer.web.Http.Answer;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** What a browser may do that has signed in, over real connections. */
@SpringBootTest(
    webEnvironment = WebEnvironment.RANDOM_PORT,
    properties = {
      "server.address=0.0.0.0",
      "server.forward-headers-strategy=framework",
      "management.server.port=0",
      "spring.datasource.url=jdbc:h2:mem:session;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE",
      "spring.rabbitmq.port=1", // nobody listens there: the real broker is away
      "warren.queues.tasks.max-length=5",
      "spring.security.oauth2.resourceserver.jwt.audiences=" + Tokens.AUDIENCE
    })
@Import(ScriptedDispatch.Configuration.class)
@Timeout(60)
@Tag("slow")
class SessionApiTest {

  private static final List<String> SCOPES =
      List.of("submit", "read", "cancel", "admin", "operate", "read-args", "load");
  private static final Tokens TOKENS = new Tokens();
  private static final String SESSION = "/api/v1/session";
  private static final String TASKS = "/api/v1/tasks";
  private static final String NOWHERE = TASKS + "/00000000-0000-0000-0000-000000000000";

  private final Http http;
  private final String ownOrigin;

  @Autowired
  SessionApiTest(@LocalServerPort int port, ScriptedDispatch dispatch) {
    this.http = new Http(port);
    this.ownOrigin = "http://127.0.0.1:" + port;
    dispatch.reset();
  }

  /** For each scope a key that has no other one. */
  @DynamicPropertySource
  static void secrets(DynamicPropertyRegistry properties) {
    for (String scope : SCOPES) {
      properties.add("warren.producer.api-keys.%s.scopes".formatted(scope), () -> scope);
      properties.add("warren.producer.api-keys.%s.hash".formatted(scope), () -> hash(key(scope)));
    }
    properties.add(
        "spring.security.oauth2.resourceserver.jwt.public-key-location", TOKENS::publicKeyLocation);
  }

  private static String key(String scope) {
    return "wrn_" + "k".repeat(43 - scope.length()) + scope;
  }

  private static String hash(String key) {
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private HttpRequest.Builder signingIn(String credentials) {
    return http.request(SESSION)
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString(credentials));
  }

  /** The cookie of a new session, as a browser sends it. */
  private String signIn(String credentials) throws Exception {
    Answer answer = http.send(signingIn(credentials));
    assertThat(answer.status()).isEqualTo(204);
    return answer.header("Set-Cookie").split(";")[0];
  }

  private String signInWith(String scope) throws Exception {
    return signIn("{\"key\":\"%s\"}".formatted(key(scope)));
  }

  private HttpRequest.Builder asking(String method, String path) {
    return http.request(path)
        .header("Content-Type", "application/json")
        .method(method, BodyPublishers.ofString("{}"));
  }

  // --- signing in and out --------------------------------------------------------------------

  @Test
  void aKeyGivesACookieThatNoScriptAndNoOtherSiteCanUse() throws Exception {
    Answer answer = http.send(signingIn("{\"key\":\"%s\"}".formatted(key("read"))));

    assertThat(answer.header("Set-Cookie"))
        .matches("warren_session=[A-Za-z0-9_-]{43};.*")
        .contains("; Path=/;", "; Max-Age=43200;", "; HttpOnly", "; SameSite=Strict")
        .doesNotContain("Secure", "Domain");
  }

  @Test
  void behindAProxyTheCookieIsForItsPathAndItsScheme() throws Exception {
    Answer answer =
        http.send(
            signingIn("{\"key\":\"%s\"}".formatted(key("read")))
                .header("X-Forwarded-Proto", "https")
                .header("X-Forwarded-Prefix", "/warren"));

    assertThat(answer.header("Set-Cookie")).contains("; Path=/warren/;", "; Secure;");
  }

  @Test
  void aTokensSessionHasItsScopesAndEndsWithIt() throws Exception {
    Date soon = Date.from(Instant.now().plusSeconds(600));
    String token = TOKENS.signed(Tokens.claims().expirationTime(soon));
    Answer answer = http.send(signingIn("{\"token\":\"%s\"}".formatted(token)));
    String cookie = answer.header("Set-Cookie");

    assertThat(cookie).containsPattern("Max-Age=(600|5\\d\\d);");
    Answer me = http.send(http.request("/api/v1/me").header("Cookie", cookie.split(";")[0]));
    assertThat(me.json().path("caller").asString()).isEqualTo("jwt:alice");
    assertThat(me.json().path("scopes")).hasToString("[\"submit\",\"read\"]");
  }

  @Test
  void afterSigningOutTheCookieAdmitsNobody() throws Exception {
    String cookie = signInWith("read");
    http.send(http.request(NOWHERE).header("Cookie", cookie)).isProblem(404, "task-not-found");

    Answer answer =
        http.send(
            http.request(SESSION).header("Cookie", cookie).header("Origin", ownOrigin).DELETE());

    assertThat(answer.status()).isEqualTo(204);
    assertThat(answer.header("Set-Cookie")).startsWith("warren_session=;").contains("Max-Age=0");
    http.send(http.request(NOWHERE).header("Cookie", cookie)).isProblem(401, "unauthenticated");
  }

  @Test
  void whoFailsTooOftenWaitsAndLearnsNothing() throws Exception {
    List<String> wrong =
        List.of(
            "{\"key\":\"wrn_%s\"}".formatted("u".repeat(43)),
            "{\"key\":\"anything\"}",
            "{\"token\":\"\"}",
            "{\"token\":\"not.a.token\"}",
            "{\"token\":\"%s\"}".formatted(new Tokens().signed(Tokens.claims())));
    Set<String> answers = new TreeSet<>();
    for (String credentials : wrong) {
      HttpRequest.Builder request = signingIn(credentials).header("X-Forwarded-For", "192.0.2.7");
      answers.add(http.send(request).isProblem(401, "unauthenticated").json().toString());
    }
    assertThat(answers).hasSize(1);

    String right = "{\"key\":\"%s\"}".formatted(key("read"));
    Answer refused =
        http.send(signingIn(right).header("X-Forwarded-For", "192.0.2.7"))
            .isProblem(429, "rate-limited");
    assertThat(refused.header("Retry-After")).isNotEmpty();
    assertThat(signIn(right)).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"{}", "[]", "{\"key\":7}", "{\"key\":\"a\",\"token\":\"b\"}", "{\"name\":\"a\"}"})
  void whatIsNeitherKeyNorTokenIs422(String credentials) throws Exception {
    http.send(signingIn(credentials)).isProblem(422, "invalid-parameter");
  }

  @Test
  void aStrangerCannotSendMuch() throws Exception {
    http.send(signingIn("{\"key\":\"%s\"}".formatted("a".repeat(20_000))))
        .isProblem(413, "payload-too-large");
  }

  // --- requests with the cookie --------------------------------------------------------------

  @ParameterizedTest
  @CsvSource({
    "'', ''",
    "https://evil.example, ''",
    "null, ''",
    "http://127.0.0.1, ''",
    "http://127.0.0.1:1, same-origin",
    "OWN, cross-site",
    "OWN, same-site",
    "OWN, none"
  })
  void aChangeThatAnotherSiteMakesWithTheCookieIs403(String origin, String site) throws Exception {
    HttpRequest.Builder request = asking("POST", TASKS).header("Cookie", signInWith("submit"));
    if (!origin.isEmpty()) {
      request.header("Origin", origin.replace("OWN", ownOrigin));
    }
    if (!site.isEmpty()) {
      request.header("Sec-Fetch-Site", site);
    }

    http.send(request).isProblem(403, "forbidden");
  }

  @Test
  void aChangeOfTheConsoleIsAcceptedAlsoBehindAProxy() throws Exception {
    String cookie = signInWith("submit");

    http.send(
            asking("POST", TASKS)
                .header("Cookie", cookie)
                .header("Origin", ownOrigin)
                .header("Sec-Fetch-Site", "same-origin"))
        .isProblem(422, "invalid-task");
    http.send(
            asking("POST", TASKS)
                .header("Cookie", cookie)
                .header("Origin", "https://warren.example")
                .header("X-Forwarded-Proto", "https")
                .header("X-Forwarded-Host", "warren.example"))
        .isProblem(422, "invalid-task");
  }

  @Test
  void aKeyInAHeaderTakesPrecedence() throws Exception {
    String cookie = signInWith("read");

    http.send(
            http.request(NOWHERE)
                .header("Cookie", cookie)
                .header("Authorization", "Bearer " + key("submit")))
        .isProblem(403, "forbidden");
    http.send(http.request(NOWHERE).header("Cookie", cookie).header("X-API-Key", "wrong"))
        .isProblem(401, "unauthenticated");
    http.send(asking("POST", TASKS).header("Cookie", cookie).header("X-API-Key", key("submit")))
        .isProblem(422, "invalid-task"); // no Origin is needed
  }

  /** The scopes that are enough alone; none if a call needs two. */
  @ParameterizedTest
  @CsvSource({
    "POST, /api/v1/tasks, submit",
    "POST, " + NOWHERE + "/retry, submit",
    "GET, /api/v1/tasks, read",
    "GET, /api/v1/errors, read",
    "GET, /api/v1/schedules, read",
    "GET, " + NOWHERE + "/arguments, ''",
    "GET, /api/v1/queues/tasks/load, read load",
    "POST, " + NOWHERE + "/cancel, cancel",
    "DELETE, " + NOWHERE + ", cancel",
    "POST, /api/v1/queues/none/pause, operate",
    "POST, /api/v1/errors/0000000000000000/resolve, operate",
    "POST, /api/v1/bulk, operate",
    "DELETE, /api/v1/schedules/none, operate",
    "POST, /api/v1/schedules/none/run, ''",
    "GET, " + NOWHERE + "/stack, operate",
    "GET, /api/v1/dead-letters, operate admin",
    "DELETE, /api/v1/dead-letters/none, operate admin",
    "POST, /api/v1/workers/none/commands, admin",
    "GET, /api/v1/audit, admin"
  })
  void aScopeAllowsItsCallsAndNoOthersByKeyAndByCookie(String method, String path, String enough)
      throws Exception {
    Set<String> expected = new TreeSet<>(Arrays.asList(enough.split(" ")));
    expected.remove("");
    Set<String> byKey = new TreeSet<>();
    Set<String> byCookie = new TreeSet<>();
    for (String scope : SCOPES) {
      if (http.send(asking(method, path).header("X-API-Key", key(scope))).status() != 403) {
        byKey.add(scope);
      }
      HttpRequest.Builder request = asking(method, path).header("Cookie", signInWith(scope));
      if (http.send(request.header("Origin", ownOrigin)).status() != 403) {
        byCookie.add(scope);
      }
    }

    assertThat(byKey).isEqualTo(expected);
    assertThat(byCookie).isEqualTo(expected);
  }

  @Test
  void anOperatorCannotTurnADeadLetterIntoAnotherTask() throws Exception {
    HttpRequest.Builder request =
        http.request("/api/v1/dead-letters/tasks/" + "0".repeat(32) + "/requeue")
            .header("Content-Type", "application/json")
            .header("X-API-Key", key("operate"))
            .POST(BodyPublishers.ofString("{\"task\":\"other\"}"));

    http.send(request).isProblem(403, "forbidden");
  }

  @Test
  void aSearchForArgumentsNeedsItsScope() throws Exception {
    HttpRequest.Builder request =
        http.request(TASKS + "?q=args.0:7").header("X-API-Key", key("read"));

    http.send(request).isProblem(403, "forbidden");
    http.send(http.request(TASKS + "?args=true").header("X-API-Key", key("read")))
        .isProblem(403, "forbidden");
  }
}
