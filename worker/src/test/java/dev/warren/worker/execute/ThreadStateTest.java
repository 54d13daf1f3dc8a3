package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

class ThreadStateTest {

  @Test
  void theSecurityContextAndTheLocaleOfATaskDoNotReachTheNext() {
    ThreadState before = ThreadState.now();
    SecurityContextHolder.getContext()
        .setAuthentication(new TestingAuthenticationToken("ann", "secret"));
    LocaleContextHolder.setLocale(Locale.JAPAN);

    before.restore();

    assertThat(SecurityContextHolder.getContext().getAuthentication()).isNull();
    assertThat(LocaleContextHolder.getLocaleContext()).isNull();
  }
}
