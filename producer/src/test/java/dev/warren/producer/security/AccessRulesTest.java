package dev.warren.producer.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpMethod;

class AccessRulesTest {

  @ParameterizedTest
  @CsvSource({
    "POST, /api/v1/tasks, submit",
    "GET, /api/v1/tasks, read",
    "HEAD, /api/v1/tasks, read",
    "GET, /api/v1/tasks/1/events, read",
    "GET, /api/v1/tasks/1/arguments, read-args",
    "POST, /api/v1/tasks/1/retry, submit",
    "POST, /api/v1/tasks/1/signals/go, submit",
    "POST, /api/v1/signals, submit",
    "POST, /api/v1/tasks/1/resume, operate",
    "POST, /api/v1/tasks/1/cancel, cancel",
    "DELETE, /api/v1/tasks/1, cancel",
    "GET, /api/v1/tasks/1/stack, operate",
    "GET, /api/v1/tasks/1/log, read-args",
    "GET, /api/v1/errors, read",
    "POST, /api/v1/errors/1/resolve, operate",
    "POST, /api/v1/groups, submit",
    "GET, /api/v1/groups/1/results, read",
    "POST, /api/v1/groups/1/cancel, cancel",
    "DELETE, /api/v1/groups/1, cancel",
    "GET, /api/v1/queues, read",
    "GET, /api/v1/queues/tasks, read",
    "GET, /api/v1/queues/tasks/load, read",
    "POST, /api/v1/queues/tasks/pause, operate",
    "POST, /api/v1/queues/tasks/resume, operate",
    "GET, /api/v1/workers/1, read",
    "POST, /api/v1/workers/1/commands, admin",
    "GET, /api/v1/dead-letters/tasks, operate",
    "GET, /api/v1/dead-letters, operate",
    "GET, /api/v1/audit, admin",
    "DELETE, /api/v1/dead-letters/tasks, operate",
    "GET, /api/v1/dead-letters/tasks/1, operate",
    "POST, /api/v1/dead-letters/tasks/1/requeue, operate",
    "DELETE, /api/v1/dead-letters/tasks/1, operate",
    "POST, /api/v1/bulk, operate",
    "POST, /api/v1/bulk/1/stop, operate",
    "GET, /api/v1/bulk/1, read",
    "GET, /api/v1/schedules/1, read",
    "POST, /api/v1/schedules/preview, read",
    "PUT, /api/v1/schedules/1, operate",
    "PUT, /api/v1/schedules/1, submit",
    "POST, /api/v1/schedules/1/run, submit",
    "POST, /api/v1/schedules/1/pause, operate",
    "DELETE, /api/v1/schedules/1, operate"
  })
  void eachOperationNeedsAScope(String method, String path, String scope) {
    assertThat(AccessRules.scopes(HttpMethod.valueOf(method), path))
        .map(Scope::toString)
        .contains(scope);
  }

  @Test
  void whatIsNoOperationNeedsNoScope() {
    assertThat(AccessRules.scopes(HttpMethod.POST, "/api/v1/queues/tasks")).isEmpty();
    assertThat(AccessRules.scopes(HttpMethod.GET, "/")).isEmpty();
  }
}
