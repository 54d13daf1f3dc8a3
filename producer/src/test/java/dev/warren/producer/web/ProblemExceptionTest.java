package dev.warren.producer.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.task.NotAcceptedException;
import dev.warren.wire.RefusalException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ProblemExceptionTest {

  @ParameterizedTest
  @EnumSource
  void eachRefusalOfTheEngineIsAProblemWithItsFacts(RefusalException.Refusal refusal) {
    ProblemException problem =
        ProblemException.of(new RefusalException(refusal, "why").with("line", 3));

    assertThat(problem.response().getBody())
        .hasEntrySatisfying("detail", detail -> assertThat(detail).asString().startsWith("why"))
        .containsEntry("line", 3);
  }

  @ParameterizedTest
  @EnumSource
  void eachReasonNotToAcceptATaskHasAProblemOfItsName(NotAcceptedException.Reason reason) {
    assertThat(Problem.values()).extracting(Problem::name).contains(reason.name());
  }

  @ParameterizedTest
  @CsvSource({"OVERLOADED,1", "DB_UNAVAILABLE,5", "TOO_MANY_OPERATIONS,10", "DUPLICATE,"})
  void theKindOfProblemDecidesWhenToRetry(Problem kind, String seconds) {
    assertThat(new ProblemException(kind, "why").response().getHeaders().getFirst("Retry-After"))
        .isEqualTo(seconds);
  }
}
