package dev.warren.producer.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.db.StoreUnavailableException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.mock.web.MockHttpServletRequest;

class AuditNoteTest {

  private final MockHttpServletRequest request = new MockHttpServletRequest();

  static RuntimeException[] failures() {
    return new RuntimeException[] {
      new BrokerUnavailableException("the connection broke", (Throwable) null),
      new StoreUnavailableException("the connection broke", null, false)
    };
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aChangeThatBreaksOffIsRecorded(RuntimeException failure) {
    AuditNote.unchanged(request);

    assertThatThrownBy(() ->
            AuditNote.during(
                request,
                () -> {
                  throw failure;
                }))
        .isSameAs(failure);

    assertThat(AuditNote.of(request, 503)).isEqualTo(new AuditNote("outcome unknown", 0));
  }

  @Test
  void aRefusedChangeIsNotRecorded() {
    assertThatThrownBy(() ->
            AuditNote.during(
                request,
                () -> {
                  throw new IllegalArgumentException("refused");
                }))
        .hasMessage("refused");

    assertThat(AuditNote.of(request, 409)).isNull();
  }
}
