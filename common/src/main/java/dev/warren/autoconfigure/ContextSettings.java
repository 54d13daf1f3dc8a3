package dev.warren.autoconfigure;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * What travels from a caller's thread to its task ({@code warren.context.*}). Client and worker
 * both need the setting.
 *
 * @param mdc the keys of the logging context that travel with a task. Default: none
 * @param locale whether the locale of Spring's LocaleContextHolder travels with a task. Default:
 *     false
 * @param principal whether the name and the authorities of Spring Security's principal travel with
 *     a task. Anyone who may publish tasks can claim any principal. Default: false
 * @param ignoreInKeys the entries of the context in which calls with one id, idempotency key,
 *     unique key or debounce key may differ, such as requestId: keys of mdc, locale, principal,
 *     authorities, or names of headers. Set it in the caller; for REST and Celery, in the engine.
 *     Default: none
 */
@ConfigurationProperties("warren.context")
public record ContextSettings(
    List<String> mdc, Boolean locale, Boolean principal, List<String> ignoreInKeys) {

  /** Sets the defaults for null values. */
  public ContextSettings(
      @Nullable List<String> mdc,
      @Nullable Boolean locale,
      @Nullable Boolean principal,
      @Nullable List<String> ignoreInKeys) {
    this.ignoreInKeys = ignoreInKeys == null ? List.of() : List.copyOf(ignoreInKeys);
    this.mdc = mdc == null ? List.of() : List.copyOf(mdc);
    this.locale = locale != null && locale;
    this.principal = principal != null && principal;
  }
}
