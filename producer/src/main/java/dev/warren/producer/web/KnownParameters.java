package dev.warren.producer.web;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.springframework.context.annotation.Configuration;
import org.springframework.format.FormatterRegistry;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Refuses what Spring would ignore or tolerate in a query: parameters that the operation does not
 * declare with {@link QueryParam}, {@link RequestParam} or in a record, repeated ones, and numbers
 * in other forms than plain digits.
 */
@Configuration(proxyBeanMethods = false)
class KnownParameters implements WebMvcConfigurer, HandlerInterceptor {

  @Override
  public void addInterceptors(InterceptorRegistry registry) {
    registry.addInterceptor(this).addPathPatterns("/api/v1/**");
  }

  /**
   * What is no plain number becomes -1, which the constraints of all parameters refuse. If a
   * converter throws, Spring tries a more tolerant one.
   */
  @Override
  public void addFormatters(FormatterRegistry registry) {
    registry.addConverter(
        String.class,
        Integer.class,
        text -> text.matches("[0-9]{1,9}") ? Integer.valueOf(text) : -1);
    registry.addConverter(String.class, String[].class, text -> new String[] {text});
  }

  @Override
  public boolean preHandle(
      HttpServletRequest request, HttpServletResponse response, Object handler) {
    if (handler instanceof HandlerMethod method
        && request.getDispatcherType() == DispatcherType.REQUEST) {
      require(parameters(request), declared(method));
    }
    return true;
  }

  /** The types of an operation's query parameters by name, in the order of their declaration. */
  private static Map<String, Class<?>> declared(HandlerMethod method) {
    Map<String, Class<?>> declared = new LinkedHashMap<>();
    for (Parameter parameter : method.getMethod().getParameters()) {
      if (parameter.isAnnotationPresent(QueryParam.class)
          || parameter.isAnnotationPresent(RequestParam.class)) {
        declared.put(parameter.getName(), parameter.getType());
      } else if (parameter.getType().isRecord()) {
        Arrays.stream(parameter.getType().getRecordComponents())
            .forEach(component -> declared.put(component.getName(), component.getType()));
      }
    }
    return declared;
  }

  private static Map<String, String[]> parameters(HttpServletRequest request) {
    try {
      return request.getParameterMap();
    } catch (InvalidParameterException e) {
      throw Parameters.invalid("the query cannot be decoded");
    }
  }

  private static void require(Map<String, String[]> sent, Map<String, Class<?>> declared) {
    Set<String> known = declared.keySet();
    sent.forEach((name, values) -> {
      Class<?> type = declared.get(name);
      if (type == null) {
        throw Parameters.invalid(
                "the query has a parameter that is not known; "
                    + (known.isEmpty() ? "none is" : "known are: " + String.join(", ", known)))
            // Anything but a short word may be a misplaced secret.
            .with("parameter", name.matches("[\\w.-]{1,24}") ? name : "?");
      }
      if (values.length > 1 && !type.isArray()) {
        throw Parameters.invalid("the query has '%s' more than once".formatted(name));
      }
    });
  }
}
