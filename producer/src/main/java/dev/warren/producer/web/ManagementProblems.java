package dev.warren.producer.web;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.Set;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.springframework.boot.actuate.autoconfigure.web.server.ConditionalOnManagementPort;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

/**
 * Lets the management port answer with problems as well. It has a server of its own, which finds
 * this class through {@code META-INF/spring}. It is no {@code @Configuration}, because the
 * application's context would find it as well.
 */
@ConditionalOnBean(type = "dev.warren.producer.ProducerApplication")
@ConditionalOnManagementPort(ManagementPortType.DIFFERENT)
class ManagementProblems {

  private static final String ERROR_PATH = "/error";

  @Bean
  TomcatCustomizer tomcatCustomizer() {
    return new TomcatCustomizer();
  }

  /**
   * Removes the error page, whose body is no problem document, so that the valve answers all
   * errors.
   */
  @Bean
  @Order
  WebServerFactoryCustomizer<TomcatServletWebServerFactory> noErrorPages() {
    return factory -> {
      factory.setErrorPages(Set.of());
      factory.addContextValves(new NoErrorPath());
    };
  }

  /** Hides Spring Boot's error endpoint from direct requests. */
  private static final class NoErrorPath extends ValveBase {

    NoErrorPath() {
      super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
      if (ERROR_PATH.equals(request.getRequestURI())) {
        response.sendError(Problem.NOT_FOUND.status());
      } else {
        getNext().invoke(request, response);
      }
    }
  }
}
