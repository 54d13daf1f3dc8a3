package dev.warren.producer.console;

import dev.warren.engine.Standalone;
import dev.warren.engine.request.FieldErrors;
import dev.warren.producer.security.SecurityProblems;
import dev.warren.producer.security.SessionFilter;
import dev.warren.producer.security.Sessions;
import dev.warren.producer.web.BasePath;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseCookie;
import org.springframework.security.core.AuthenticationException;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.util.WebUtils;

/**
 * Signs browsers in and out. The cookie is out of reach for scripts, and no other site can use it.
 * Blocks for the database.
 */
@Standalone
@RestController
@RequestMapping(path = "/api/v1/session", produces = MediaType.APPLICATION_JSON_VALUE)
public record SessionController(Sessions sessions, ObjectBody body) {

  /** Strangers may send a body here, so it is small. */
  private static final int LONGEST_BODY = 16 * 1024;

  /** Has exactly one of both members. */
  record CredentialsBody(
      @Schema(description = "an API key") @Nullable String key,
      @Schema(description = "an OAuth2 token") @Nullable String token) {}

  /** Answers with a cookie that authenticates this browser for up to 12 hours. */
  @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Sign in a browser")
  @JsonBody(value = CredentialsBody.class, required = false)
  @ApiResponse(
      responseCode = "204",
      description = "The browser is signed in",
      headers = @Header(name = HttpHeaders.SET_COOKIE, schema = @Schema(type = "string")))
  void signIn(HttpServletRequest request, HttpServletResponse response) throws IOException {
    CredentialsBody credentials = credentials(request);
    Sessions.Opened session;
    try {
      String address = request.getRemoteAddr();
      session =
          credentials.key() != null
              ? sessions.openWithKey(credentials.key(), address)
              : sessions.openWithToken(Objects.requireNonNull(credentials.token()), address);
    } catch (AuthenticationException e) {
      SecurityProblems.unauthenticated(request, response, e);
      return;
    }
    answer(request, response, session.value(), session.lifetime());
  }

  private CredentialsBody credentials(HttpServletRequest request) {
    if (request.getContentLengthLong() > LONGEST_BODY
        || request.getHeader(HttpHeaders.TRANSFER_ENCODING) != null) {
      throw new ProblemException(
              Problem.PAYLOAD_TOO_LARGE,
              "the body must have a Content-Length of at most %d bytes".formatted(LONGEST_BODY))
          .closingConnection();
    }
    FieldErrors errors = new FieldErrors();
    CredentialsBody credentials = body.bind(request, CredentialsBody.class, errors);
    if (!errors.isEmpty() || (credentials.key() == null) == (credentials.token() == null)) {
      throw Parameters.invalid("the body must have either a key or a token, which is a string");
    }
    return credentials;
  }

  /** Ends the session of the browser's cookie, and removes the cookie. */
  @DeleteMapping
  @Operation(summary = "Sign out a browser")
  @ApiResponse(responseCode = "204", description = "The browser is signed out")
  void signOut(HttpServletRequest request, HttpServletResponse response) {
    Cookie cookie = WebUtils.getCookie(request, SessionFilter.COOKIE);
    if (cookie != null) {
      sessions.close(cookie.getValue());
    }
    answer(request, response, "", Duration.ZERO);
  }

  private static void answer(
      HttpServletRequest request, HttpServletResponse response, String value, Duration lifetime) {
    response.addHeader(
        HttpHeaders.SET_COOKIE,
        ResponseCookie.from(SessionFilter.COOKIE, value)
            .path(BasePath.of(request) + "/")
            .maxAge(lifetime)
            .secure(request.isSecure())
            .httpOnly(true)
            .sameSite("Strict")
            .build()
            .toString());
    response.setStatus(HttpStatus.NO_CONTENT.value());
  }
}
