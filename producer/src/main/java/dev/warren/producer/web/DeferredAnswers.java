package dev.warren.producer.web;

import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.WebAsyncUtils;
import org.springframework.web.method.support.ModelAndViewContainer;

/**
 * Lets a controller decide for each request whether it answers later. A deferred answer passes
 * through all filters and Spring MVC twice, even if it is known at once.
 */
public final class DeferredAnswers {

  private DeferredAnswers() {}

  /** Continues a request without its thread. The controller must then return null. Never blocks. */
  public static void start(HttpServletRequest request, DeferredResult<?> answer) {
    try {
      WebAsyncUtils.getAsyncManager(request)
          .startDeferredResultProcessing(answer, new ModelAndViewContainer());
    } catch (Exception e) {
      throw ProblemAdvice.internal(e);
    }
  }
}
