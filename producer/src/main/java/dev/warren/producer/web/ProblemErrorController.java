package dev.warren.producer.web;

import dev.warren.engine.Standalone;
import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import org.springframework.boot.webmvc.error.ErrorController;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Answers errors outside of the controllers, such as those in filters. It replaces Spring Boot's
 * controller, whose body is no problem document.
 */
@Standalone
@RestController
@Hidden
public final class ProblemErrorController implements ErrorController {

  @RequestMapping("${spring.web.error.path:/error}")
  ResponseEntity<Map<String, Object>> error(HttpServletRequest request) {
    Object status = request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE);
    if (!(status instanceof Integer code)) {
      return ProblemAdvice.ofStatus(404, HttpHeaders.EMPTY); // a direct request for this path
    }
    if (code == 500
        && request.getAttribute(RequestDispatcher.ERROR_EXCEPTION) instanceof Throwable failure) {
      return ProblemAdvice.internal(failure).response();
    }
    return ProblemAdvice.ofStatus(code, HttpHeaders.EMPTY);
  }
}
