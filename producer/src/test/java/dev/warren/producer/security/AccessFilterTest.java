package dev.warren.producer.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.core.context.SecurityContextHolder;

class AccessFilterTest {

  private final MockFilterChain chain = new MockFilterChain();

  @AfterEach
  void forget() {
    SecurityContextHolder.clearContext();
  }

  @Test
  void aRequestWithoutACallerHasNoScope() throws Exception {
    assertThat(send("GET", "/api/v1/tasks").getStatus()).isEqualTo(403);
    assertThat(chain.getRequest()).isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /api/v1/me, 200",
    "GET, /api/v1/openapi, 200",
    "GET, /api/v1/queues/a/load, 200",
    "GET, /api/v1/queues/a, 403",
    "GET, /api/v1/t%61sks, 403",
    "POST, /api/v1/tasks, 403"
  })
  void aScopeOpensOnlyItsOwnOperationsAndThoseForAll(String method, String path, int status)
      throws Exception {
    SecurityContextHolder.getContext()
        .setAuthentication(new Caller("scaler", List.of(Scope.LOAD.authority())));

    assertThat(send(method, path).getStatus()).isEqualTo(status);
    assertThat(chain.getRequest() != null).isEqualTo(status == 200);
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /api/v1/tasks, true",
    "POST, /api/v1/tasks/1/retry, true",
    "GET, /api/v1/dead-letters/tasks, true",
    "POST, /api/v1/schedules/preview, true",
    "POST, /api/v1/tasks/1/cancel, false",
    "POST, /api/v1/t%61sks/1/cancel, false",
    "DELETE, /api/v1/groups/1, false",
    "POST, /api/v1/bulk, false",
    "POST, /api/v1/bulk/1/stop, false",
    "PUT, /api/v1/schedules/1, false",
    "POST, /api/v1/queues/tasks/pause, false",
    "POST, /api/v1/workers/1/commands, false",
    "DELETE, /api/v1/dead-letters/tasks/1, false"
  })
  void aReadOnlyProducerAcceptsOnlyNewTasks(String method, String path, boolean isAccepted)
      throws Exception {
    SecurityContextHolder.getContext().setAuthentication(Caller.loopback());

    MockHttpServletResponse answer = send(method, path);

    assertThat(chain.getRequest() != null).isEqualTo(isAccepted);
    assertThat(answer.getContentAsString().contains("problem:read-only")).isEqualTo(!isAccepted);
  }

  private MockHttpServletResponse send(String method, String path) throws Exception {
    MockHttpServletRequest request = new MockHttpServletRequest(method, "/warren" + path);
    request.setContextPath("/warren");
    MockHttpServletResponse answer = new MockHttpServletResponse();
    AccessFilter.of(new SecuritySettings(null, null, null, true)).doFilter(request, answer, chain);
    return answer;
  }
}
