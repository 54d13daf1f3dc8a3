package dev.warren.autoconfigure;

import dev.warren.ContextCarrier;
import dev.warren.TaskCall;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.ContextHeaders;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.util.ClassUtils;

/**
 * Carries the logging context, the locale and the principal, as far as the settings ask for them.
 */
final class BuiltInContext implements ContextCarrier {

  private static final String MDC_PREFIX = "context-mdc-";
  private static final String LOCALE = "context-locale";
  private static final String PRINCIPAL = "context-principal";
  private static final String AUTHORITIES = "context-authorities";

  private final ContextSettings settings;

  BuiltInContext(ContextSettings settings) {
    if (settings.principal()
        && !ClassUtils.isPresent("org.springframework.security.core.Authentication", null)) {
      throw new ConfigurationException(
          "warren.context.principal needs Spring Security; add spring-security-core, or remove the setting",
          null);
    }
    this.settings = settings;
  }

  @Override
  public TaskCall<?> beforeSend(TaskCall<?> given) {
    Map<String, @Nullable String> headers = new LinkedHashMap<>();
    settings.mdc().forEach(key -> headers.put(MDC_PREFIX + key, MDC.get(key)));
    if (settings.locale() && LocaleContextHolder.getLocaleContext() != null) {
      headers.put(LOCALE, LocaleContextHolder.getLocale().toLanguageTag());
    }
    if (settings.principal()) {
      Security.capture(headers);
    }
    if (!settings.ignoreInKeys().isEmpty()) {
      headers.put(ContextHeaders.IGNORED, String.join(",", settings.ignoreInKeys()));
    }
    TaskCall<?> call = given;
    for (Map.Entry<String, @Nullable String> header : headers.entrySet()) {
      if (header.getValue() != null && !given.headers().containsKey(header.getKey())) {
        call = call.header(header.getKey(), header.getValue());
      }
    }
    return call;
  }

  @Override
  public AutoCloseable restore(Map<String, @Nullable Object> headers) {
    for (String key : settings.mdc()) {
      if (headers.get(MDC_PREFIX + key) instanceof String value) {
        MDC.put(key, value);
      }
    }
    if (settings.locale() && headers.get(LOCALE) instanceof String tag) {
      LocaleContextHolder.setLocale(Locale.forLanguageTag(tag));
    }
    if (settings.principal() && headers.get(PRINCIPAL) instanceof String name) {
      Security.restore(name, Objects.toString(headers.get(AUTHORITIES), ""));
    }
    return () -> {}; // a worker clears these three after each task
  }

  /** In a class of its own, because Spring Security may be missing. */
  private static final class Security {

    static void capture(Map<String, @Nullable String> headers) {
      Authentication caller = SecurityContextHolder.getContext().getAuthentication();
      if (caller != null
          && caller.isAuthenticated()
          && !(caller instanceof AnonymousAuthenticationToken)) {
        headers.put(PRINCIPAL, caller.getName());
        headers.put(
            AUTHORITIES,
            caller.getAuthorities().stream()
                .map(GrantedAuthority::getAuthority)
                .filter(name -> name != null && name.lines().count() == 1)
                .collect(Collectors.joining("\n")));
      }
    }

    static void restore(String name, String authorities) {
      SecurityContext context = SecurityContextHolder.createEmptyContext();
      context.setAuthentication(
          UsernamePasswordAuthenticationToken.authenticated(
              name,
              null,
              authorities
                  .lines()
                  .filter(line -> !line.isBlank())
                  .map(SimpleGrantedAuthority::new)
                  .toList()));
      SecurityContextHolder.setContext(context);
    }
  }
}
