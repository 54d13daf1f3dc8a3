package dev.warren.producer.embed;

import dev.warren.engine.embed.EmbeddedEngine;
import dev.warren.producer.security.ServerLock;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.Servlet;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.web.context.WebApplicationContext;

/**
 * Serves the REST API and the console below a path of an application that runs the engine. The
 * console's starter names this class; the producer does not use it.
 */
@AutoConfiguration(afterName = EmbeddedEngine.CONFIGURATION)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(name = "org.springframework.web.servlet.DispatcherServlet")
@ConditionalOnBean(EmbeddedEngine.class)
@ConditionalOnBooleanProperty(name = "warren.console.enabled", matchIfMissing = true)
@EnableConfigurationProperties(EmbeddedConsoleSettings.class)
public class WarrenConsoleAutoConfiguration {
  @Bean(destroyMethod = "stop")
  EmbeddedConsole warrenConsole(WebApplicationContext context, EmbeddedConsoleSettings settings) {
    return new EmbeddedConsole(context, settings);
  }

  @Bean
  ServerLock warrenServerLock(Environment environment) {
    return new ServerLock(environment);
  }

  @Bean
  ServletRegistrationBean<Servlet> warrenConsoleServlet(
      EmbeddedConsole console, EmbeddedConsoleSettings settings) {
    ServletRegistrationBean<Servlet> registration =
        new ServletRegistrationBean<>(console.servlet(), settings.path() + "/*");
    registration.setName("warrenConsole");
    return registration;
  }

  @Bean
  FilterRegistrationBean<Filter> warrenConsoleKeyFilter(
      EmbeddedConsole console, EmbeddedConsoleSettings settings, Environment environment) {
    FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(console.keyFilter());
    registration.addUrlPatterns(settings.path() + "/*");
    registration.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC);
    int security = environment.getProperty("spring.security.filter.order", Integer.class, -100);
    registration.setOrder(Math.max(security, Integer.MIN_VALUE + 1) - 1);
    return registration;
  }
}
