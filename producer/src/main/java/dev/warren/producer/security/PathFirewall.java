package dev.warren.producer.security;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.regex.Pattern;
import org.springframework.security.web.firewall.FirewalledRequest;
import org.springframework.security.web.firewall.HttpFirewall;
import org.springframework.security.web.firewall.StrictHttpFirewall;

/**
 * Refuses paths that the access rules and a controller could read differently. Only the name of a
 * signal may have an encoded slash: Tomcat does not decode it, so it stays inside the last segment.
 * Thread-safe.
 */
final class PathFirewall implements HttpFirewall {
  private static final Pattern SIGNAL =
      Pattern.compile(AccessRules.API + "/tasks/[\\w-]+/signals/[^/]+");

  private final StrictHttpFirewall strict = ofPaths();
  private final StrictHttpFirewall ofSignals = ofPaths();

  PathFirewall() {
    ofSignals.setAllowUrlEncodedSlash(true);
    ofSignals.getDecodedUrlBlocklist().remove("%"); // of that %2F; a %25 stays refused
  }

  /**
   * Methods and headers are left to the code that reads them, which gives better errors: 405 for a
   * path's unsupported method. Tomcat has already refused what is not HTTP.
   */
  private static StrictHttpFirewall ofPaths() {
    StrictHttpFirewall firewall = new StrictHttpFirewall();
    firewall.setUnsafeAllowAnyHttpMethod(true);
    firewall.setAllowedHeaderNames(name -> true);
    firewall.setAllowedHeaderValues(value -> true);
    firewall.setAllowedParameterNames(name -> true);
    return firewall;
  }

  @Override
  public FirewalledRequest getFirewalledRequest(HttpServletRequest request) {
    String path = request.getRequestURI().substring(request.getContextPath().length());
    boolean isSignal = request.getMethod().equals("POST") && SIGNAL.matcher(path).matches();
    return (isSignal ? ofSignals : strict).getFirewalledRequest(request);
  }

  @Override
  public HttpServletResponse getFirewalledResponse(HttpServletResponse response) {
    return strict.getFirewalledResponse(response);
  }
}
