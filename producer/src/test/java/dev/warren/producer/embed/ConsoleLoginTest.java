package dev.warren.producer.embed;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.Filter;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.oauth2.server.resource.web.authentication.BearerTokenAuthenticationFilter;
import org.springframework.security.web.DefaultSecurityFilterChain;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.UsernamePasswordAuthenticationFilter;
import org.springframework.security.web.authentication.www.BasicAuthenticationFilter;

@NullMarked
class ConsoleLoginTest {

  @Test
  void bearerTokensAloneAreNoLoginForABrowser() {
    AuthenticationManager users = user -> user;
    SecurityFilterChain tokens = chain(new BearerTokenAuthenticationFilter(users));
    SecurityFilterChain basic = chain(new BasicAuthenticationFilter(users));
    SecurityFilterChain form = chain(new UsernamePasswordAuthenticationFilter(users));

    assertThat(EmbeddedConsole.hasLogin(List.of(tokens))).isFalse();
    assertThat(EmbeddedConsole.hasLogin(List.of(tokens, basic))).isTrue();
    assertThat(EmbeddedConsole.hasLogin(List.of(form))).isTrue();
  }

  private static SecurityFilterChain chain(Filter filter) {
    return new DefaultSecurityFilterChain(request -> true, filter);
  }
}
