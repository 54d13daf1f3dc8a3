package dev.warren.producer.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.engine.console.ConsoleSessions;
import dev.warren.engine.db.Database;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;

class ApplicationAccessTest {
  private static final String ADMITTED = "admitted as ";

  private final MockEnvironment environment = new MockEnvironment();
  private Map<String, List<String>> roles = Map.of();
  private Map<String, SecuritySettings.Key> keys = Map.of();
  private boolean isReadOnly;

  @AfterEach
  void signOut() {
    SecurityContextHolder.clearContext();
  }

  @Test
  void whereLocalhostIsTrustedOnlyThisMachineGetsIn() throws Exception {
    MockHttpServletRequest far = request("GET", "/api/v1/tasks");
    far.setRemoteAddr("192.0.2.7");

    assertThat(decide(false, request("POST", "/api/v1/queues/a/pause")))
        .isEqualTo(ADMITTED + "loopback");
    assertThat(decide(false, far)).contains("only this machine");
    assertThat(decide(false, request("GET", "/ui/", "X-Forwarded-For", "192.0.2.7")))
        .contains("proxy");
    assertThat(decide(false, request("GET", "/ui/", "Host", "shop.example")))
        .contains("header Host");
    assertThat(decide(false, request("POST", "/api/v1/tasks", "Origin", "http://other.example")))
        .contains("another origin");
  }

  @ParameterizedTest
  @CsvSource({
    "server.forward-headers-strategy, framework",
    "server.forward-headers-strategy, native",
    "server.request.header.forwarded.strategy, framework",
    "server.request.header.forwarded.strategy, web-server",
    "server.tomcat.remoteip.remote-ip-header, X-Forwarded-For",
    "server.tomcat.remoteip.protocol-header, X-Forwarded-Proto"
  })
  void localhostIsNotTrustedIfAProxyMaySayWhereARequestComesFrom(String setting, String value)
      throws Exception {
    environment.setProperty(setting, value);

    assertThat(decide(false, request("GET", "/api/v1/tasks"))).contains(setting);
  }

  @Test
  void withoutSecurityConfiguredKeysGiveTheScopesAndLocalhostHasNone() throws Exception {
    String key = ApiKey.PREFIX + "r".repeat(43);
    keys =
        Map.of(
            "reader",
            new SecuritySettings.Key(HexFormat.of().formatHex(ApiKey.hash(key)), List.of("read")));
    Authentication applications = signIn("ROLE_WARREN_ADMIN");

    assertThat(decide(false, request("GET", "/api/v1/tasks"))).contains("problem:unauthenticated");
    assertThat(decide(false, request("GET", "/api/v1/tasks", "X-API-Key", key)))
        .isEqualTo(ADMITTED + "reader");
    assertThat(decide(false, request("POST", "/api/v1/tasks", "X-API-Key", key)))
        .contains("needs the scope");
    assertThat(SecurityContextHolder.getContext().getAuthentication()).isSameAs(applications);
  }

  @Test
  void theRolesOfAUserGiveTheScopes() throws Exception {
    Authentication viewer = signIn("ROLE_WARREN_VIEWER");
    assertThat(decide(true, request("GET", "/api/v1/tasks"))).isEqualTo(ADMITTED + "ann");
    assertThat(SecurityContextHolder.getContext().getAuthentication()).isSameAs(viewer);
    assertThat(decide(true, request("POST", "/api/v1/tasks"))).contains("needs the scope");
    assertThat(decide(true, request("GET", "/api/v1/tasks/7/arguments")))
        .contains("needs the scope");

    signIn("ROLE_WARREN_ADMIN");
    assertThat(decide(true, request("POST", "/api/v1/workers/a/commands"))).startsWith(ADMITTED);

    roles = Map.of("SUPPORT", List.of("operate"));
    assertThat(decide(true, request("GET", "/ui/"))).contains("none of the roles");
    signIn("ROLE_SUPPORT");
    assertThat(decide(true, request("GET", "/api/v1/dead-letters/a"))).startsWith(ADMITTED);
    assertThat(decide(true, request("PUT", "/api/v1/schedules/a"))).contains("needs the scope");
  }

  @Test
  void withSecurityThisMachineHasNoRightsOfItsOwn() throws Exception {
    assertThat(decide(true, request("GET", "/ui/"))).contains("filter chains");

    SecurityContextHolder.getContext()
        .setAuthentication(
            new AnonymousAuthenticationToken(
                "key", "nobody", AuthorityUtils.createAuthorityList("ROLE_ANONYMOUS")));
    assertThatThrownBy(() -> decide(true, request("GET", "/ui/")))
        .isInstanceOf(AccessDeniedException.class);
  }

  @Test
  void aPageOfAnotherSiteChangesNothingInTheNameOfAUser() throws Exception {
    signIn("ROLE_WARREN_ADMIN");

    assertThat(decide(true, request("POST", "/api/v1/tasks", "Sec-Fetch-Site", "cross-site")))
        .contains("own pages");
    assertThat(decide(true, request("POST", "/api/v1/tasks", "Origin", "http://other.example")))
        .contains("own pages");
    assertThat(decide(true, request("POST", "/api/v1/tasks", "Origin", "http://localhost")))
        .startsWith(ADMITTED);
  }

  @Test
  void aReadOnlyConsoleRefusesChanges() throws Exception {
    isReadOnly = true;

    assertThat(decide(false, request("POST", "/api/v1/queues/a/pause"))).contains("read-only");
  }

  @Test
  void anUnknownScopeStopsTheStart() {
    roles = Map.of("SUPPORT", List.of("write"));

    assertThatThrownBy(() -> decide(true, request("GET", "/ui/")))
        .hasMessageContainingAll("warren.console.roles.SUPPORT", "read-args");
  }

  private static Authentication signIn(String role) {
    Authentication user = new TestingAuthenticationToken("ann", "", role);
    SecurityContextHolder.getContext().setAuthentication(user);
    return user;
  }

  private static MockHttpServletRequest request(String method, String path, String... header) {
    MockHttpServletRequest request = new MockHttpServletRequest(method, path);
    if (header.length > 0) {
      request.addHeader(header[0], header[1]);
    }
    return request;
  }

  /** The name of the admitted caller, or the reason for the refusal. */
  private String decide(boolean isSecured, MockHttpServletRequest request) throws Exception {
    StringBuilder decision = new StringBuilder();
    SecuritySettings settings = new SecuritySettings(keys, true, null, isReadOnly);
    MockHttpServletResponse answer = new MockHttpServletResponse();
    KeyAccess withKeys =
        new KeyAccess(
            settings,
            environment,
            new ConsoleSessions(new Database(new DriverManagerDataSource())),
            Clock.systemUTC());
    new ApplicationAccess(roles, withKeys, isSecured, environment, settings)
        .admit(
            request,
            answer,
            (admitted, response) ->
                decision.append(
                    ADMITTED + SecurityContextHolder.getContext().getAuthentication().getName()));
    return decision + answer.getContentAsString();
  }
}
