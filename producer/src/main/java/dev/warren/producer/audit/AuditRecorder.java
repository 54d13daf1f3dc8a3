package dev.warren.producer.audit;

import dev.warren.engine.api.HistoryApi;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Logs each call of an {@link Audited} operation, and hands it to the audit. */
@Component
record AuditRecorder(HistoryApi history) implements WebMvcConfigurer, HandlerInterceptor {

  @Override
  public void addInterceptors(InterceptorRegistry registry) {
    registry.addInterceptor(this);
  }

  @Override
  public void afterCompletion(
      HttpServletRequest request,
      HttpServletResponse response,
      Object handler,
      @Nullable Exception failure) {
    if (handler instanceof HandlerMethod method) {
      Audited audited = method.getMethodAnnotation(Audited.class);
      AuditNote note = audited == null ? null : AuditNote.of(request, response.getStatus());
      if (audited != null && note != null) {
        history.record(
            new RestCaller(request).name(),
            audited.value(),
            subject(method, request),
            note.parameters(),
            note.count(),
            response.getStatus());
      }
    }
  }

  /** The variables in the operation's path, as queue and key of a dead letter. */
  private static String subject(HandlerMethod method, HttpServletRequest request) {
    Map<?, ?> variables =
        (Map<?, ?>) request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE);
    return Arrays.stream(method.getMethod().getParameters())
        .filter(parameter -> parameter.isAnnotationPresent(PathVariable.class))
        .map(parameter -> String.valueOf(variables.get(parameter.getName())))
        .collect(Collectors.joining(" "));
  }
}
