package dev.warren.producer.console;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.util.DigestUtils;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.handler.SimpleUrlHandlerMapping;
import org.springframework.web.servlet.resource.ResourceHttpRequestHandler;

/**
 * Serves the files of the console. They are public, as this source is; the data need a key. A
 * WebMvcConfigurer would serve them on the management port as well.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ConsoleSettings.class)
@ConditionalOnBooleanProperty(name = "warren.producer.console.enabled", matchIfMissing = true)
class ConsoleConfiguration implements HandlerInterceptor {

  private static final String LIBRARY = "lit-html";

  /** Only the console's own files run, and text never becomes markup or script. */
  private static final String CONTENT =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
          + " img-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none';"
          + " require-trusted-types-for 'script'; trusted-types lit-html";

  @Bean
  HandlerMapping consoleMapping(
      ResourceHttpRequestHandler consoleFiles, ResourceHttpRequestHandler consoleLibrary) {
    HttpRequestHandler toConsole =
        (request, response) -> { // relative, so that it holds behind any proxy
          response.setStatus(HttpServletResponse.SC_FOUND);
          response.setHeader(HttpHeaders.LOCATION, "ui/");
        };
    HttpRequestHandler page =
        (request, response) ->
            request.getRequestDispatcher("index.html").forward(request, response);
    SimpleUrlHandlerMapping mapping = new SimpleUrlHandlerMapping();
    // The library has a wildcard, so that its handler gets only the path within the library.
    mapping.setUrlMap(
        Map.of(
            "/", toConsole,
            "/ui", toConsole,
            "/ui/", page,
            "/ui/lib/lit-html?js", consoleLibrary,
            "/ui/lib/directive?js", consoleLibrary,
            "/ui/lib/directive-helpers?js", consoleLibrary,
            "/ui/lib/directive?/repeat.js", consoleLibrary,
            "/ui/**", consoleFiles));
    mapping.setInterceptors(this);
    return mapping;
  }

  @Bean
  ResourceHttpRequestHandler consoleFiles() {
    return files("ui/");
  }

  @Bean
  ResourceHttpRequestHandler consoleLibrary() {
    String version = libraryVersion();
    return files("META-INF/resources/webjars/%s/%s/".formatted(LIBRARY, version));
  }

  /** A locator of web jars on the class path would change the URLs of an application. */
  private static String libraryVersion() {
    try {
      String build = "META-INF/maven/org.webjars.npm/%s/pom.properties".formatted(LIBRARY);
      return String.valueOf(
          PropertiesLoaderUtils.loadProperties(new ClassPathResource(build))
              .getProperty("version"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ResourceHttpRequestHandler files(String folder) {
    ResourceHttpRequestHandler files = new ResourceHttpRequestHandler();
    files.setLocations(List.of(new ClassPathResource(folder)));
    files.setCacheControl(CacheControl.noCache());
    files.setUseLastModified(false); // reproducible jars give all versions of a file the same time
    files.setEtagGenerator(ConsoleConfiguration::entityTag);
    return files;
  }

  private static String entityTag(Resource file) {
    try {
      return DigestUtils.md5DigestAsHex(file.getContentAsByteArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean preHandle(
      HttpServletRequest request, HttpServletResponse response, Object handler) {
    response.setHeader("Content-Security-Policy", CONTENT);
    response.setHeader("Cross-Origin-Opener-Policy", "same-origin");
    return true;
  }
}
