package dev.warren.it.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.AppJar;
import dev.warren.it.kit.Browser;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.CommandLine;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.LocalKey;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.ShopProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestNginx;
import dev.warren.it.kit.TestPostgres;
import dev.warren.process.JvmCommand;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Engine and console in an application that has no Spring Security. */
@Tag(Ci.SLOW)
class PlainApplicationTest {
  private static final Pattern LEFT_OUT =
      Pattern.compile(
          "spring-security-config.*|spring-boot.*-(security|hibernate|jpa)-.*|spring-data.*"
              + "|spring-boot-data.*|hibernate-core.*|warren-(jdbc|worker).*|h2-.*");
  private static final String API = "/warren/api/v1";
  private static final String USER = TestBroker.uniqueName("plain").replace('-', '_');
  private static final Map<String, String> TASK = Map.of("task", "plain.report");

  @AutoClose private static ShopProcess application;
  private static JdbcTemplate database;

  @BeforeAll
  static void start() throws IOException {
    String url = TestPostgres.shared().newDatabase();
    database =
        new JdbcTemplate(
            new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD));
    database.execute("create user " + USER + " password 'first'");
    database.execute(
        "alter database " + url.substring(url.lastIndexOf('/') + 1) + " owner to " + USER);
    application =
        ShopProcess.start(
            PlainApplication.class,
            LEFT_OUT,
            Map.of(
                "server.address",
                "127.0.0.1",
                "spring.rabbitmq.addresses",
                TestBroker.shared().newVirtualHost(),
                "spring.datasource.url",
                url,
                "spring.datasource.username",
                USER,
                "spring.datasource.password",
                "first",
                "logging.level.root",
                "info"));
    application.awaitReady();
  }

  @Test
  void theCommandLineKnowsTheApplicationAsThisUsers() {
    String url = "--url=" + application.rest().base() + "/warren";

    assertThat(
            CommandLine.output(
                List.of(
                    JvmCommand.java(),
                    "-jar",
                    AppJar.CLI.file().toString(),
                    "task",
                    "list",
                    "-o",
                    "json",
                    url),
                Map.of()))
        .contains("[");
  }

  @Test
  void behindNginxOnlyTheLocalKeyOpensTheApi() throws IOException {
    try (TestNginx nginx = new TestNginx(application.rest().base())) {
      for (Rest way : List.of(nginx.rest(), application.rest())) {
        for (String path :
            List.of(API + "/tasks", API + "/me", API + "/nothing", "/warren/%61pi/v1/tasks")) {
          assertThat(way.get(path).status()).as(path).isEqualTo(401);
        }
        assertThat(way.get("/warren/ui/../api/v1/tasks").status()).isBetween(400, 404);
        assertThat(way.post(API + "/tasks", TASK).status()).isEqualTo(401);
        assertThat(
                way.post(API + "/tasks", Map.of("X-API-Key", "wrn_" + "a".repeat(43)), TASK)
                    .status())
            .isEqualTo(401);
        assertThat(way.get("/warren/ui/").status()).isEqualTo(200);
        assertThat(way.post(API + "/tasks", LocalKey.header(), TASK).status()).isEqualTo(202);
      }
    }
    assertThat(application.log()).doesNotContain("wrn_");
  }

  @Test
  void aLinkWithTheKeySignsABrowserInAndLeavesItsAddress() {
    try (Browser browser = Browser.on(application.rest().base() + "/warren")) {
      browser.follow(application.rest().base() + "/warren/ui/#key=" + LocalKey.read());
      browser.show(1280, "light");
      browser.awaitText("slots busy");
      assertThat(browser.page()).isEmpty();

      browser.click("Sign out");
      browser.awaitText("needs an API key");
    }
  }

  @Test
  void theEngineConnectsWithTheAccountThatTheApplicationsPoolHasNow() {
    String next = USER + "_next";
    database.execute("create user " + next + " password 'second' in role " + USER);
    database.execute("alter user " + USER + " nologin");
    assertThat(application.rest().post("/account", "text/plain", next).status()).isEqualTo(200);

    database.queryForList(
        "select pg_terminate_backend(pid, 5000) from pg_stat_activity where usename = ?", USER);

    Deadline.await(
        "the engine stores a task",
        Deadline.HEALED,
        () -> application.rest().post(API + "/tasks", LocalKey.header(), TASK).status() == 202);
  }
}
