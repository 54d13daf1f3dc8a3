package dev.warren.producer.security;

import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.web.util.UriComponentsBuilder;

/** Tells the log how to get in, where no key is configured. */
final class AccessNotice {
  private static final Logger log = LoggerFactory.getLogger(AccessNotice.class);

  private AccessNotice() {}

  /**
   * @param environment of an application whose web server has started
   * @param path the console's path within the application; empty in a producer
   */
  static void log(ApiKeys keys, Environment environment, String path) {
    String key = keys.generated();
    if (key != null) {
      // In the fragment, the key reaches no proxy and no access log.
      log.warn(
          "No API key is configured, so this start has made one with all scopes. Open {}/ui/#key={}"
              + " or send the key as a bearer token. Set warren.producer.api-keys for keys that"
              + " last, or {}=true for development without a key",
          address(environment, path),
          key,
          SecuritySettings.TRUST_LOCALHOST);
    } else if (keys.isEmpty()) {
      log.warn(
          "Callers on this machine need no key, nor does anybody who reaches this port through a proxy or a tunnel on it: they can read all arguments and results, and run, cancel or erase any task. Set warren.producer.api-keys, or {}=false",
          SecuritySettings.TRUST_LOCALHOST);
    }
  }

  private static String address(Environment environment, String path) {
    String host = environment.getProperty("server.address", "");
    boolean isTls =
        environment.getProperty(
            "server.ssl.enabled",
            Boolean.class,
            Stream.of("bundle", "key-store", "certificate")
                .anyMatch(name -> environment.containsProperty("server.ssl." + name)));
    return UriComponentsBuilder.newInstance()
        .scheme(isTls ? "https" : "http")
        .host(host.matches("[0.:]*") ? "localhost" : host.replaceFirst("^[^\\[]*:.*", "[$0]"))
        .port(environment.getProperty("local.server.port"))
        .path(environment.getProperty("server.servlet.context-path", ""))
        .path(path)
        .toUriString();
  }
}
