package dev.warren.engine.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

import dev.warren.engine.accept.RequestFixture;
import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.bulk.BulkOperation.Matches;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.wire.RefusalException;
import java.time.Duration;
import java.time.Instant;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class BulkRequestTest {

  private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");

  @Test
  void aDryRunHasNoToken() {
    BulkRequest request = read("{'action':'retry','filter':' state:failed ','dryRun':true}");

    assertThat(request).isEqualTo(new BulkRequest(Action.RETRY, "state:failed", 100, null, null));
  }

  @Test
  void aCancelStopsTheTasksOfALargeWorkerWithinSeconds() {
    assertThat(read("{'action':'cancel','filter':'mail','dryRun':true}").rate()).isEqualTo(10_000);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {'action':'cancel','filter':'mail'}                               | token-required
          {'action':'cancel','filter':'mail','dryRun':true,'token':'x'}     | token-required
          {'action':'cancel','dryRun':true}                                 | invalid-parameter
          {'action':'retry','filter':'mail','dryRun':true}                  | invalid-parameter
          {'action':'delete','filter':'-state:queued','dryRun':true}        | invalid-parameter
          {'action':'delete','all':true,'dryRun':true}                      | invalid-parameter
          {'action':'drop','filter':'mail','dryRun':true}                   | invalid-parameter
          {'action':'cancel','filter':'mail','dryRun':true,'rate':0}        | invalid-parameter
          {'action':'cancel','filter':'mail','dryRun':true,'rate':10001}    | invalid-parameter
          {'action':'cancel','filter':'mail','dryRun':'yes'}                | invalid-parameter
          {'action':'cancel','filter':'nothing:1','dryRun':true}            | invalid-parameter
          """)
  void whatCouldBeAMistakeIsRefused(String body, String problem) {
    assertRefused(problem, () -> read(body));
  }

  @Test
  void allTasksAreCancelledOnlyIfTheCallerSaysSo() {
    assertThat(read("{'action':'cancel','all':true,'dryRun':true}").filter()).isEmpty();
  }

  @Test
  void aTokenStartsOnlyWhatItsDryRunHasShown() {
    String token = BulkToken.of(Action.RETRY, "state:failed", NOW, new Matches(7, true)).text();

    BulkToken read = BulkToken.read(token, Action.RETRY, "state:failed", NOW.plusSeconds(900));

    assertThat(read.asOf()).isEqualTo(NOW);
    assertThat(read.matches()).isEqualTo(new Matches(7, true));
    assertRefused(
        "token-mismatch", () -> BulkToken.read(token, Action.RETRY, "state:revoked", NOW));
    assertRefused(
        "token-mismatch", () -> BulkToken.read(token, Action.DELETE, "state:failed", NOW));
    assertRefused("token-mismatch", () -> BulkToken.read("x", Action.RETRY, "state:failed", NOW));
    assertRefused(
        "token-expired",
        () ->
            BulkToken.read(token, Action.RETRY, "state:failed", NOW.plus(Duration.ofMinutes(16))));
  }

  private static void assertRefused(String problem, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            RefusalException.class,
            refused ->
                assertThat(refused.refusal().name().replace('_', '-'))
                    .isEqualToIgnoringCase(problem));
  }

  private static BulkRequest read(String body) {
    FieldErrors errors = new FieldErrors();
    JsonNode json = JsonMapper.shared().readTree(body.replace('\'', '"'));
    BulkApi.BulkBody bound = RequestFixture.BINDER.bind(json, BulkApi.BulkBody.class, errors);
    errors.raiseAsParameter();
    return BulkRequest.of(mock(), bound, NOW);
  }

  @Test
  void aSearchForArgumentsNeedsThePermissionToReadThem() {
    ApiCaller caller = mock();
    TaskFilterReader reader = new TaskFilterReader("q", NOW);

    TaskLists.filter(caller, reader, "task:mail");
    verify(caller, never()).requireArguments();
    TaskLists.filter(caller, reader, "-args.0:7");
    verify(caller).requireArguments();
  }
}
