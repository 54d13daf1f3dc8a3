package dev.warren.producer.security;

import dev.warren.engine.Standalone;
import dev.warren.engine.console.ConsoleSessions;
import jakarta.servlet.DispatcherType;
import java.time.Clock;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.annotation.web.configurers.HeadersConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.config.observation.SecurityObservationSettings;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.firewall.HttpFirewall;
import org.springframework.security.web.header.writers.ReferrerPolicyHeaderWriter.ReferrerPolicy;
import org.springframework.security.web.header.writers.StaticHeadersWriter;
import org.springframework.security.web.servletapi.SecurityContextHolderAwareRequestFilter;
import org.springframework.security.web.util.matcher.RequestMatcher;

/** The security filters before the controllers. */
@Standalone
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SecuritySettings.class)
class SecurityConfiguration {

  /** Headers for the pages of the documentation. */
  private static final String CONTENT =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
          + " img-src 'self' data:; frame-ancestors 'none'; base-uri 'none'; form-action 'self'";

  /** An observation of each filter and each decision would cost more than it is worth. */
  @Bean
  SecurityObservationSettings securityObservations() {
    return SecurityObservationSettings.noObservations();
  }

  @Bean
  ApiKeys apiKeys(
      SecuritySettings settings, ObjectProvider<JwtDecoder> tokens, Environment environment) {
    return ApiKeys.of(
        settings,
        tokens.getIfAvailable() != null || settings.trustLocalhost(),
        KeyFile.of(environment));
  }

  @Bean
  ServerLock serverLock(Environment environment) {
    return new ServerLock(environment);
  }

  @Bean
  Sessions sessions(
      ConsoleSessions store, ApiKeys keys, ObjectProvider<JwtDecoder> tokens, Clock clock) {
    JwtDecoder decoder = tokens.getIfAvailable();
    return new Sessions(
        store, keys, decoder == null ? null : Tokens.verifier(decoder), clock, System::nanoTime);
  }

  @Bean
  AuthenticationMode authentication(
      ApiKeys keys,
      ServerProperties server,
      ObjectProvider<JwtDecoder> tokens,
      Environment environment) {
    return AuthenticationMode.of(keys, server.getAddress(), tokens.getIfAvailable(), environment);
  }

  /**
   * The management port: health, info and metrics are public to all who reach it, but the details
   * of health are not.
   */
  @Bean
  @Order(0)
  SecurityFilterChain managementChain(HttpSecurity http, AuthenticationMode authentication) {
    RequestMatcher endpoints = EndpointRequest.toAnyEndpoint(); // looks up a class at each request
    http.securityMatcher(request ->
            !request.getServletPath().startsWith(AccessRules.API + "/tasks")
                && endpoints.matches(request))
        .authorizeHttpRequests(rules -> rules.anyRequest().permitAll());
    return secured(http, authentication);
  }

  @Bean
  @Order(1)
  SecurityFilterChain apiChain(
      HttpSecurity http,
      AuthenticationMode authentication,
      SecuritySettings settings,
      ObjectProvider<Sessions> sessions) {
    if (authentication.needsCredentials()) {
      http.addFilterBefore(
          new SessionFilter(sessions::getObject), SecurityContextHolderAwareRequestFilter.class);
    }
    http.authorizeHttpRequests(requests ->
        requests
            // These dispatches belong to the answer of a request that was authorized before.
            .dispatcherTypeMatchers(DispatcherType.ASYNC, DispatcherType.ERROR)
            .permitAll()
            .requestMatchers(AccessRules::isPublic)
            .permitAll()
            .anyRequest()
            .authenticated());
    http.addFilterAfter(AccessFilter.of(settings), AuthorizationFilter.class);
    return secured(http, authentication);
  }

  @Bean
  HttpFirewall firewall() {
    return new PathFirewall();
  }

  private static SecurityFilterChain secured(HttpSecurity http, AuthenticationMode authentication) {
    // SessionFilter refuses changes that another site makes with the console's cookie.
    http.csrf(AbstractHttpConfigurer::disable)
        .formLogin(AbstractHttpConfigurer::disable)
        .httpBasic(AbstractHttpConfigurer::disable)
        .logout(AbstractHttpConfigurer::disable)
        .requestCache(AbstractHttpConfigurer::disable)
        .sessionManagement(
            session -> session.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
        .exceptionHandling(
            failures -> failures.authenticationEntryPoint(SecurityProblems::unauthenticated))
        .headers(SecurityConfiguration::headers);
    authentication.apply(http, SecurityContextHolderAwareRequestFilter.class);
    return http.build();
  }

  private static void headers(HeadersConfigurer<HttpSecurity> headers) {
    headers
        .cacheControl(HeadersConfigurer.CacheControlConfig::disable)
        .addHeaderWriter(new StaticHeadersWriter("Cache-Control", "no-store"))
        .xssProtection(HeadersConfigurer.XXssConfig::disable)
        .referrerPolicy(referrer -> referrer.policy(ReferrerPolicy.NO_REFERRER))
        .contentSecurityPolicy(content -> content.policyDirectives(CONTENT));
  }
}
