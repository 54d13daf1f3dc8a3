package dev.warren.it.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.openqa.selenium.Keys.ESCAPE;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.it.kit.Browser;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What holds for every page of the console. {@link ConsoleTest} runs these tests with its own, so
 * that producer, worker and browser start once.
 */
abstract class ConsolePages {

  /** Each name and value has it. */
  static final String MARKUP = "<img src=x onerror=alert(1)>";

  static final String QUEUE = TestBroker.uniqueName("console");
  private static final String MARKED_QUEUE = QUEUE + MARKUP;

  @AutoClose static Browser browser;
  @AutoClose static WorkerProcess worker;
  @AutoClose private static ProducerProcess producer;
  private static String address;
  private static Rest rest;
  private static AccessTokens tokens;

  /** Each route, and a text that shows that the page has its data. */
  static final Map<String, String> PAGES = new LinkedHashMap<>();

  @BeforeAll
  static void start() throws Exception {
    tokens = new AccessTokens();
    String uri = TestBroker.shared().uri();
    worker =
        WorkerProcess.on(uri)
            .queue(QUEUE)
            .named(MARKUP + "@" + QUEUE)
            .set(
                "warren.worker.control.allow",
                "revoke,terminate,enable_events,pause_queue,resume_queue,stack,pool_grow,pool_shrink")
            .start();
    producer =
        Keys.open(uri)
            .queue(QUEUE)
            .set("warren.producer.observe", "tasks")
            .set("warren.queues." + QUEUE + "-orders.max-length", 9)
            .set("warren.queues." + QUEUE + "-keys.max-length", 9)
            .set("warren.queues." + ConsoleActions.IDLE_QUEUE + ".max-length", 99)
            .set(
                "spring.application.json",
                "{\"warren.queues[%s].max-length\": 9}".formatted(MARKED_QUEUE))
            .set(
                "spring.security.oauth2.resourceserver.jwt.public-key-location",
                tokens.publicKeyLocation())
            .set("spring.security.oauth2.resourceserver.jwt.audiences", AccessTokens.AUDIENCE)
            .set("server.servlet.context-path", "/warren")
            .set("server.forward-headers-strategy", "framework")
            .startReady();
    address = producer.address() + "/warren";
    rest = new Rest(address + "/api/v1/", () -> Map.of("X-API-Key", Keys.ALL));
    browser = Browser.on(address);
    worker.awaitReady();
    fillPages();
  }

  private static void fillPages() {
    String failed = post("tasks", Map.of("task", "demo.fail", "args", List.of(MARKUP)));
    // The items must be the last field.
    String group =
        post(
            "groups",
            new TreeMap<>(Map.of("task", "demo.fail", "items", List.of(MARKUP))).descendingMap());
    UUID observed = UUID.randomUUID();
    publishMarkup(observed);
    post("queues/" + encoded(MARKED_QUEUE) + "/pause", Map.of("reason", MARKUP));
    Map<String, String> strict = Map.of("key", MARKUP, "inOrder", "strict");
    post("tasks", Map.of("task", "demo.fail", "args", List.of(MARKUP), "options", strict));
    String held = post("tasks", Map.of("task", "demo.fail", "options", strict));
    Map<String, Object> failing = Map.of("task", "demo.fail", "args", List.of(MARKUP));
    Map<String, Object> stage = Map.of("name", MARKUP, "calls", Collections.nCopies(6, failing));
    String workflow = post("tasks", Map.of("task", "warren.workflow", "args", List.of(stage)));
    signInWith(Keys.ALL);
    browser.open("limits");
    browser.click("New limit");
    browser.fill("name", "mail");
    browser.fill("concurrent", "5");
    browser.click("Save");
    browser.awaitText("5 at a time");
    browser.open("schedules");
    browser.click("New schedule");
    browser.fill("id", "nightly");
    browser.click("Save");
    browser.awaitText("report.daily");
    Stream.of(
            "",
            "tasks?q=demo.fail,img",
            "tasks/" + observed,
            "tasks/" + failed,
            "tasks/" + held,
            "tasks/" + workflow,
            "limits",
            "errors",
            "names/demo.fail",
            "groups/" + group,
            "queues",
            "queues/" + encoded(MARKED_QUEUE),
            "workers",
            "workers/" + encoded(worker.name()),
            "dead-letters",
            "audit")
        .forEach(page -> PAGES.put(page, "<img src=x"));
    PAGES.putAll(
        Map.of(
            "names",
            "text.word_count",
            "groups",
            "demo.fail",
            "schedules",
            "The next 7 days",
            "schedules/nightly",
            "Missed ticks",
            "bulk",
            "Bulk operations",
            "try",
            "Keyword arguments",
            "settings",
            "Theme",
            "nowhere",
            "no such page"));
  }

  /** Anyone who may publish can make a dead letter, or an event with any name and result. */
  private static void publishMarkup(UUID observed) {
    byte[] event =
        JsonMapper.shared()
            .writeValueAsBytes(
                Map.of(
                    "type",
                    "task-succeeded",
                    "uuid",
                    observed,
                    "timestamp",
                    Instant.now().getEpochSecond(),
                    "name",
                    MARKUP,
                    "result",
                    MARKUP));
    try (PlainAmqp amqp = PlainAmqp.to(TestBroker.shared().uri())) {
      amqp.put(
          QUEUE + ".dead",
          new BasicProperties.Builder().headers(Map.of("task", MARKUP)).build(),
          MARKUP.getBytes(StandardCharsets.UTF_8));
      Deadline.await(
          "the producer reads events",
          Deadline.HEALED,
          () -> {
            amqp.publish("celeryev", "task.succeeded", new BasicProperties(), event);
            return rest.post("tasks/" + observed + "/cancel", Map.of()).status() != 404;
          });
    }
  }

  static String encoded(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Returns the id in the answer. */
  static String post(String path, Map<String, ?> body) {
    Rest.Answer answer = rest.post(path, body);
    assertThat(answer.status()).as(answer.body()).isLessThan(300);
    return answer.json().path("id").asString("");
  }

  static void put(String path, Map<String, ?> body) {
    Rest.Answer answer = rest.put(path, JsonMapper.shared().writeValueAsString(body));
    assertThat(answer.status()).as(answer.body()).isLessThan(300);
  }

  static void delete(String path) {
    Rest.Answer answer = rest.delete(path);
    assertThat(answer.status()).as(answer.body()).isLessThan(300);
  }

  static JsonNode get(String path) {
    return rest.get(path).json();
  }

  @BeforeEach
  void signIn() {
    browser.press(ESCAPE);
    signInWith(Keys.ALL);
  }

  static void signInWith(String key) {
    browser.open("");
    browser.show(1280, "light");
    Deadline.await(
        "the page has data or asks for a key",
        Deadline.TASK,
        () -> browser.count(".tiles, input[name=key]") > 0);
    if (browser.count("input[name=key]") > 0) {
      browser.fill("key", key);
      browser.click("Sign in");
    }
    browser.awaitText("slots busy");
  }

  static void signOut() {
    browser.click("Sign out");
    browser.awaitText("needs an API key");
  }

  @Test
  void aReaderSeesNoArgumentsAndNoButtonsAndLearnsWhy() {
    String task = post("tasks", Map.of("task", "text.word_count", "args", List.of("a secret")));
    signOut();
    signInWith(Keys.READER);
    try {
      browser.open("tasks/" + task);
      browser.awaitText("needs the scope read-args");
      assertThat(browser.text()).doesNotContain("a secret", "Run a task");
      browser.open("errors");
      browser.awaitText("Last seen");
      assertThat(browser.count("main button")).isZero();
      browser.open("audit");
      browser.awaitText("does not permit this page");
    } finally {
      signOut();
    }
  }

  @Test
  void anOAuth2TokenSignsInBehindAPrefixProxyAndItsSubjectMakesTheChanges() throws Exception {
    try (PrefixProxy proxy = new PrefixProxy(address)) {
      signOut();
      browser.moveTo(proxy.address());
      signInWith(tokens.signed("alice", "read read-args operate submit"));
      browser.open("schedules/nightly");
      browser.click("Edit");
      browser.click("Save");
      Deadline.await("the dialog has closed", Deadline.TASK, () -> browser.count("dialog") == 0);
      browser.open("audit");
      browser.awaitText("does not permit this page");
      signOut();
    } finally {
      browser.moveTo(address);
    }

    assertThat(get("audit?action=schedule.put").at("/changes/0/caller").asString())
        .contains("alice");
  }

  @Test
  void aPageWhoseScriptHasFailedToLoadComesBackByItself() {
    browser.reload();
    browser.awaitText("slots busy");
    browser.block("*/pages/errors.js");
    try {
      browser.open("errors");
      browser.awaitText("The producer does not answer");
    } finally {
      browser.block();
    }

    browser.awaitText("Last seen");
  }

  @Test
  void thePolicyBlocksInjectedScripts() {
    assertThat(browser.errors()).isEmpty();

    assertThat(browser.inject("eval('6 * 7')")).contains("EvalError");
    browser.inject(
        "const s = document.createElement('script'); s.append('window.ran = 1'); document.body.append(s)");

    assertThat(browser.inject("window.ran")).contains("undefined");
    assertThat(browser.errors()).isNotEmpty();
  }

  /** Colours depend on the theme, the layout on the width. */
  @Test
  void everyPageShowsMarkupAsTextAndIsAccessible() {
    assertEveryPage("light", "dark");
  }

  @Test
  void everyPageIsAccessibleInTheOtherThemes() {
    assertEveryPage("dark", "light");
  }

  @Test
  void everyDeepLinkOutlivesAReloadWithAContextPathAndBehindAPrefixProxy() throws IOException {
    try (PrefixProxy proxy = new PrefixProxy(address)) {
      for (String root : List.of(address, proxy.address())) {
        browser.moveTo(root);
        signInWith(Keys.ALL);
        for (String page : PAGES.keySet()) {
          browser.open(page);
          browser.reload();
          awaitData(page);
        }
        browser.open(""); // some pages, such as the settings, need no key
        signOut(); // a change, which needs the right origin
      }
    } finally {
      browser.moveTo(address);
    }
  }

  static void awaitData(String page) {
    browser.awaitText(PAGES.getOrDefault(page, ""));
    Deadline.await(
        page + " has its data", Deadline.TASK, () -> !browser.text().contains("Loading…"));
    assertThat(browser.count("main img")).as(page).isZero();
  }

  private static void assertEveryPage(String wideTheme, String narrowTheme) {
    List<String> faults = new ArrayList<>();
    for (String page : PAGES.keySet()) {
      browser.open(page);
      awaitData(page);
      faults.addAll(faults(page, 1280, wideTheme));
      faults.addAll(faults(page, 360, narrowTheme));
    }
    assertThat(faults).isEmpty();
    assertThat(browser.errors()).isEmpty();
  }

  private static List<String> faults(String page, int width, String theme) {
    String route = page.isEmpty() ? "overview" : page.replaceAll("s/.*|\\?.*", "");
    String name = "%s-%d-%s".formatted(route, width, theme);
    browser.show(width, theme);
    browser.photograph(name);
    List<String> faults = new ArrayList<>(browser.accessibilityFaults());
    if (browser.scrollsSideways()) {
      faults.add("wider than the window");
    }
    if (width < 400 && browser.hidesColumns()) {
      faults.add("a table is wider than the window");
    }
    return faults.stream().map(fault -> name + ": " + fault).toList();
  }
}
