package dev.warren.producer.security;

import static java.util.regex.Pattern.CASE_INSENSITIVE;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Admits all programs of this machine, if {@code warren.producer.trust-localhost} says so. No
 * header proves that a caller is local: a proxy on this machine need not add one. A browser also
 * runs scripts of strangers, so only this server's own pages may call. Pages of another origin are
 * refused, and so are pages whose name was made to point to this machine (DNS rebinding).
 */
final class LoopbackFilter extends OncePerRequestFilter {

  /**
   * The values of {@code Host} that mean this machine. Names are not resolved, because an attacker
   * controls them.
   */
  private static final Pattern THIS_MACHINE =
      Pattern.compile("(localhost|127(\\.[0-9]{1,3}){3}|\\[::1])(:[0-9]*)?", CASE_INSENSITIVE);

  /** Headers that a proxy on this machine adds for callers on other machines. */
  private static final List<String> FORWARDED =
      List.of("X-Forwarded-For", "Forwarded", "X-Forwarded-Host", "X-Real-IP", "Via");

  /** The names of the strategy that the running Spring Boot reads: 4.2 has added the first. */
  private static final List<String> FORWARD_STRATEGIES =
      ClassUtils.isPresent(
              "org.springframework.boot.web.server.autoconfigure.ForwardedHeaderStrategy",
              LoopbackFilter.class.getClassLoader())
          ? List.of("server.request.header.forwarded.strategy", "server.forward-headers-strategy")
          : List.of("server.forward-headers-strategy");

  private static final String SITE = "Sec-Fetch-Site";
  private static final Set<String> OWN_SITE = Set.of("same-origin", "none");

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    if (!isLoopback(request.getLocalAddr())) { // the management port may be open to other machines
      chain.doFilter(request, response);
      return;
    }
    String fault = fault(request, "without API keys this producer", "warren.producer.api-keys");
    if (fault != null) {
      SecurityProblems.write(response, SecurityProblems.forbidden(fault));
      return;
    }
    Callers.remember(Caller.loopback(), request, response);
    chain.doFilter(request, response);
  }

  /** The setting by which the server consumes forwarded headers before this filter; or null. */
  static @Nullable String forwarding(Environment environment) {
    for (String header : List.of("remote-ip-header", "protocol-header")) {
      String setting = "server.tomcat.remoteip." + header;
      if (StringUtils.hasText(Binder.get(environment).bind(setting, String.class).orElse(null))) {
        return setting;
      }
    }
    boolean isOff = false;
    for (String setting : FORWARD_STRATEGIES) {
      String strategy = Binder.get(environment).bind(setting, String.class).orElse("").strip();
      if (strategy.equalsIgnoreCase("none")) {
        isOff = true;
      } else if (!strategy.isEmpty()) {
        return setting;
      }
    }
    CloudPlatform platform = CloudPlatform.getActive(environment);
    return !isOff && platform != null && platform.isUsingForwardHeaders()
        ? FORWARD_STRATEGIES.getFirst()
        : null;
  }

  /**
   * Why a request that reaches a loopback address may be a stranger's; null if it is not.
   *
   * @param subject begins the reason
   * @param remedy what to configure instead
   */
  static @Nullable String fault(HttpServletRequest request, String subject, String remedy) {
    for (String forwarded : FORWARDED) {
      if (request.getHeader(forwarded) != null) {
        return "%s answers no request that a proxy passes on (header %s): it may come from anywhere; configure %s"
            .formatted(subject, forwarded, remedy);
      }
    }
    // A bare proxy_pass of nginx before 1.29.7 looks like this. A later one cannot be recognised.
    if (request.getProtocol().equals("HTTP/1.0")
        && "close".equals(request.getHeader(HttpHeaders.CONNECTION))) {
      return "%s answers no request that a proxy passes on (HTTP/1.0): it may come from anywhere; configure %s"
          .formatted(subject, remedy);
    }
    String host = request.getHeader(HttpHeaders.HOST);
    if (host != null && !THIS_MACHINE.matcher(host).matches()) {
      return "%s answers only to localhost, 127.0.0.1 and [::1] in the header Host; to call it by another name, configure %s"
          .formatted(subject, remedy);
    }

    // A link on another site may open a page here. The other site cannot read the answer.
    boolean isLink =
        request.getMethod().equals("GET")
            && "navigate".equals(request.getHeader("Sec-Fetch-Mode"))
            && "document".equals(request.getHeader("Sec-Fetch-Dest"));
    String site = isLink ? null : request.getHeader(SITE);
    String origin = request.getHeader(HttpHeaders.ORIGIN);
    if ((site != null && !OWN_SITE.contains(site))
        || (origin != null && !origin.equalsIgnoreCase(request.getScheme() + "://" + host))) {
      return subject + " answers no web page of another origin; configure " + remedy;
    }
    return null;
  }

  /** Parses an address of the container, which is never a name. */
  static boolean isLoopback(String address) {
    try {
      return InetAddress.getByName(address).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
