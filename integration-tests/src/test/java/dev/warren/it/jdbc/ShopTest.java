package dev.warren.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Browser;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.LocalKey;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.ShopProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The example shop on PostgreSQL, with and without the starters for engine and console. */
@Tag(Ci.SLOW)
class ShopTest {
  private static final String STARTERS =
      "warren-(engine|console|producer).*|lit-html.*|hibernate-validator.*|jakarta.validation.*|spring-boot-health.*";
  private static final String ADMIN =
      "Basic "
          + Base64.getEncoder().encodeToString("admin:admin-dev".getBytes(StandardCharsets.UTF_8));
  private static final String API = "/warren/api/v1";

  private static final HttpClient STRANGER = HttpClient.newHttpClient();

  @AutoClose private static ShopProcess with;
  @AutoClose private static ShopProcess without;
  private static String uri;
  private static String databaseWith;
  private static String databaseWithout;

  private final HttpClient http =
      HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

  @BeforeAll
  static void startBoth() throws IOException {
    uri = TestBroker.shared().newVirtualHost();
    databaseWith = TestPostgres.shared().newDatabase();
    databaseWithout = TestPostgres.shared().newDatabase();
    String user = TestBroker.uniqueName("shop").replace('-', '_');
    jdbc(databaseWith).execute("create user " + user + " password 'shop'");
    with = start("h2-.*", uri, databaseWith, user);
    without =
        start("h2-.*|" + STARTERS, TestBroker.shared().newVirtualHost(), databaseWithout, user);
    with.awaitReady();
    without.awaitReady();
  }

  private static ShopProcess start(String leftOut, String broker, String url, String user)
      throws IOException {
    jdbc(url)
        .execute("alter database " + url.substring(url.lastIndexOf('/') + 1) + " owner to " + user);
    return ShopProcess.start(
        Pattern.compile(leftOut),
        Map.of(
            "spring.rabbitmq.addresses", broker,
            "spring.datasource.url", url,
            "spring.datasource.username", user,
            "spring.datasource.password", "shop",
            "spring.jackson.property-naming-strategy", "UPPER_CAMEL_CASE",
            "warren.console.roles.WARREN_ADMIN", "read,submit",
            "shop.revenue-every", "1s"));
  }

  private static JdbcTemplate jdbc(String url) {
    return new JdbcTemplate(
        new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD));
  }

  @Test
  void itsOwnUrlsErrorPagesAndSecurityAreTheSame() throws Exception {
    List<String> answers = new ArrayList<>();
    for (String path :
        List.of(
            "/",
            "/login",
            "/error",
            "/purchases/0/receipt",
            "/purchases/x/receipt",
            "/purchases",
            "/ui/",
            "/api/v1/tasks",
            "/docs",
            "/v3/api-docs",
            "/actuator/health",
            "/warrens")) {
      for (String method : List.of("GET", "POST")) {
        for (String type : List.of("application/json", "text/html")) {
          for (String user : List.of("", ADMIN)) {
            String answer = described(with, method, path, type, user);
            assertThat(answer)
                .as("%s %s as %s by '%s'", method, path, type, user)
                .isEqualTo(described(without, method, path, type, user));
            answers.add(answer);
          }
        }
      }
    }
    assertThat(String.join("\n", answers))
        .contains(
            "The shop has no such page",
            "Please sign in",
            "status 401",
            "status 400",
            "status 405");
  }

  /** Without what differs between any two requests. */
  private static String described(
      ShopProcess shop, String method, String path, String type, String user) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(shop.rest().base() + path))
            .headers("Accept", type, "Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(method.equals("GET") ? "" : "{"));
    if (!user.isEmpty()) {
      request.header("Authorization", user);
    }
    HttpResponse<String> answer =
        STRANGER.send(request.build(), HttpResponse.BodyHandlers.ofString());
    Map<String, List<String>> headers = new TreeMap<>(answer.headers().map());
    headers.remove("date");
    return ("status " + answer.statusCode() + " " + headers + " " + answer.body())
        .replace(shop.rest().base(), "")
        .replaceAll(
            "(?i)jsessionid=\\w+|value=\"[\\w-]{40,}\"|\"timestamp\":\"[^\"]*\"|id='created'>[^<]*",
            "");
  }

  @Test
  void itsTablesAndItsFlywayHistoryAreTheSame() {
    for (String query :
        List.of(
            "select table_name, column_name, data_type from information_schema.columns where table_schema = 'public' order by 1, 2",
            "select installed_rank, version, script, checksum, success from public.flyway_schema_history order by 1")) {
      assertThat(jdbc(databaseWith).queryForList(query))
          .isNotEmpty()
          .isEqualTo(jdbc(databaseWithout).queryForList(query));
    }
    assertThat(
            jdbc(databaseWith)
                .queryForList("select script from warren.flyway_schema_history", String.class))
        .contains("V1__tasks.sql");
  }

  @Test
  void aPurchaseGetsItsReceiptAndOneThatRollsBackLeavesNoTask() throws Exception {
    assertThat(with.rest().post("/purchases", Map.of("Item", "gold", "Quantity", 101)).status())
        .isEqualTo(409);
    String id = purchase("tea");

    JsonNode task = json(admin("GET", API + "/tasks/" + id + "?wait=30s", ""));

    assertThat(task.path("state").asString()).isEqualTo("SUCCEEDED");
    assertThat(task.at("/result/cents").asInt()).isEqualTo(900);
    assertThat(admin("GET", API + "/tasks?task=shop.bill", "").body())
        .contains("tea")
        .doesNotContain("gold");
  }

  /** Buys two, waits for the receipt, and returns the id of the task. */
  private static String purchase(String item) {
    long purchase =
        with.rest()
            .post("/purchases", Map.of("Item", item, "Quantity", 2))
            .json()
            .path("Purchase")
            .asLong();
    assertThat(with.rest().get("/purchases/" + purchase + "/receipt").json().path("Cents").asInt())
        .isEqualTo(900);
    return jdbc(databaseWith)
        .queryForObject("select billing from public.purchase where id = ?", String.class, purchase);
  }

  @Test
  void itsEngineHasItsLimitAndRunsTheReportOfAPurchase() throws Exception {
    purchase("mate");

    assertThat(admin("GET", API + "/limits/supplier", "").body()).contains("6/m");
    Deadline.awaitAsserted(
        "a report has succeeded",
        Deadline.TASK,
        () ->
            assertThat(admin("GET", API + "/tasks?task=shop.report&state=SUCCEEDED", "").body())
                .contains("shop.report"));
  }

  @Test
  void itsScheduleFires() {
    Deadline.awaitAsserted(
        "a run has succeeded",
        Deadline.TASK,
        () ->
            assertThat(admin("GET", API + "/tasks?task=shop.revenue&state=SUCCEEDED", "").body())
                .contains("shop.revenue"));
  }

  @Test
  void theShopsSecurityAndItsRolesGuardTheApi() throws Exception {
    String body = "{\"task\":\"shop.revenue\",\"options\":{\"countdown\":1}}";
    assertThat(with.rest().get(API + "/tasks", "application/json").status()).isEqualTo(401);
    assertThat(admin("POST", API + "/tasks", body).statusCode())
        .as("without a CSRF token")
        .isIn(401, 403);
    String[] csrf =
        admin("GET", API + "/me", "")
            .headers()
            .firstValue("Warren-Csrf")
            .orElseThrow()
            .split(" ", -1);

    HttpResponse<String> accepted = admin("POST", API + "/tasks", body, csrf);

    String location = accepted.headers().firstValue("Location").orElseThrow();
    assertThat(location).startsWith(API + "/tasks/");
    assertThat(admin("GET", location + "/events", "", "Accept", "text/event-stream").body())
        .contains("SUCCEEDED");
    assertThat(admin("POST", API + "/queues/shop/pause", "", csrf).body())
        .contains("urn:warren:problem:", "operate");
    assertThat(admin("GET", API + "/tasks?limit=0", "").body())
        .contains("urn:warren:problem:", "limit");
    assertThat(admin("GET", API + "/nothing", "").body()).contains("urn:warren:problem:not-found");
  }

  @Test
  void eachResourceThatTheConsoleReadsAnswers() throws Exception {
    for (String resource :
        List.of(
            "overview",
            "queues",
            "workers",
            "schedules",
            "errors",
            "groups",
            "series",
            "bulk",
            "limits",
            "keys")) {
      HttpResponse<String> answer = admin("GET", API + "/" + resource, "");
      assertThat(answer.statusCode()).as("%s: %s", resource, answer.body()).isEqualTo(200);
    }
    assertThat(with.log()).doesNotContain("ERROR", "has no effect");
  }

  @Test
  void aUserSignsInToTheShopAndRunsATaskAgainInTheConsole() {
    String id = purchase("coffee");
    try (Browser browser = Browser.on(with.rest().base() + "/warren")) {
      browser.open("");
      browser.show(1280, "light");
      browser.fill("username", "admin");
      browser.fill("password", "admin-dev");
      browser.click("Sign in");
      browser.awaitText("Shortcuts");
      browser.open("tasks/" + id);
      browser.click("Run again");
      browser.click("Run again");

      Deadline.await(
          "the page shows the new task", Deadline.TASK, () -> !browser.page().contains(id));
      assertThat(browser.text()).doesNotContain("Sign out");
    }
  }

  @Test
  void aSeparateProducerSharesItsStore() {
    String id = purchase("cocoa");
    try (EmbeddedProducer producer =
        ProducerProcess.on(uri)
            .database(
                databaseWith + "?currentSchema=warren", TestPostgres.USER, TestPostgres.PASSWORD)
            .startEmbedded()) {
      assertThat(producer.tasks().state(id)).isEqualTo("SUCCEEDED");
    }
  }

  private HttpResponse<String> admin(String method, String path, String body, String... headers)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(with.rest().base() + path))
            .headers("Authorization", ADMIN, "Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static JsonNode json(HttpResponse<String> answer) {
    return JsonMapper.shared().readTree(answer.body());
  }

  @Test
  void aCustomerFollowsAnOrderInTheBrowser() throws IOException {
    try (ShopProcess shop =
        ShopProcess.start(
            Pattern.compile("warren-console.*"),
            Map.of("warren.embedded", "true", "spring.datasource.url", "jdbc:h2:mem:shop"))) {
      shop.awaitReady();
      try (Browser browser = Browser.on(shop.rest().base())) {
        browser.visit(shop.rest().base() + "/my/orders.html");
        browser.fill("username", "admin");
        browser.fill("password", "admin-dev");
        browser.click("Sign in");
        browser.click("Buy tea");
        browser.awaitText("Waiting for your payment");
        browser.reload();
        browser.awaitText("Waiting for your payment");
        assertThat(browser.count("progress[value='1'][max='3']")).isEqualTo(1);
        browser.photograph("my-orders");

        browser.click("Pay");

        browser.awaitText("Shipped");
        assertThat(browser.accessibilityFaults()).isEmpty();
      }
    }
  }

  @Test
  void anApiKeyPassesTheLoginOfTheApplicationAlsoInALongPoll() {
    Rest rest = new Rest(with.rest().base(), LocalKey::header);

    assertThat(rest.post(API + "/tasks?wait=1s", Map.of("task", "no.such_task")).status())
        .isBetween(200, 202);
    assertThat(
            new Rest(rest.base(), () -> Map.of("X-API-Key", "wrn_" + "a".repeat(43)))
                .get(API + "/tasks")
                .problem())
        .isEqualTo("unauthenticated");
  }
}
