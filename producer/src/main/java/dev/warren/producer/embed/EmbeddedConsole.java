package dev.warren.producer.embed;

import dev.warren.engine.embed.EmbeddedEngine;
import dev.warren.engine.result.Watch;
import dev.warren.producer.console.SessionController;
import dev.warren.producer.security.ApplicationAccess;
import dev.warren.producer.security.KeyAccess;
import dev.warren.producer.security.SecuritySettings;
import dev.warren.producer.security.Sessions;
import dev.warren.producer.web.BasePath;
import jakarta.servlet.Filter;
import jakarta.servlet.GenericServlet;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AbstractAuthenticationProcessingFilter;
import org.springframework.security.web.authentication.preauth.AbstractPreAuthenticatedProcessingFilter;
import org.springframework.security.web.authentication.www.BasicAuthenticationFilter;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.context.support.GenericWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;

/**
 * The REST API and the console inside an application. They have a private context and a servlet of
 * their own, and so their own controllers, JSON settings and error answers.
 */
final class EmbeddedConsole
    implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, Ordered {
  private static final String SECURITY = "springSecurityFilterChain";
  private static final Logger log = LoggerFactory.getLogger(EmbeddedConsole.class);

  private record Running(
      GenericWebApplicationContext context, ApplicationAccess access, DispatcherServlet servlet) {}

  private final WebApplicationContext application;

  private final EmbeddedConsoleSettings settings;
  private final Servlet entrance = new Entrance();
  private volatile @Nullable Running running; // written by the thread that starts or stops

  EmbeddedConsole(WebApplicationContext application, EmbeddedConsoleSettings settings) {
    this.application = application;

    this.settings = settings;
  }

  @Override
  public void start() {
    if (!application.getBean(EmbeddedEngine.class).isRunning()) {
      return; // it stays off in an application without tasks and database
    }
    GenericWebApplicationContext context = new GenericWebApplicationContext();

    context.setServletContext(application.getServletContext());
    application.getBean(EmbeddedEngine.class).extend(context, "dev.warren.producer");
    context.registerBean(ConsoleMvc.class);
    context.registerBean(KeyAccess.class);
    if (!application.containsBean(SECURITY)) {
      context.registerBean(Sessions.class, () -> context.getBean(KeyAccess.class).sessions());
      context.registerBean(SessionController.class);
    }
    context.refresh();
    try {
      DispatcherServlet servlet = new DispatcherServlet(context);
      servlet.setPublishContext(false);
      servlet.setPublishEvents(false);
      running = new Running(context, access(context), servlet);
    } catch (RuntimeException e) {
      context.close();
      throw e;
    }
  }

  /** Not injected: the web server asks for the servlet before other beans should be created. */
  private ApplicationContext engine() {
    return application.getBean(EmbeddedEngine.class).context();
  }

  private ApplicationAccess access(WebApplicationContext context) {
    SecuritySettings security = context.getBean(SecuritySettings.class);
    boolean hasSpringSecurity = application.containsBean(SECURITY);
    log.info(
        "The console is at {}/{}",
        settings.path(),
        hasSpringSecurity ? ", for users with a role of warren.console.roles" : "");
    if (hasSpringSecurity
        && !hasLogin(application.getBeansOfType(SecurityFilterChain.class).values())) {
      log.warn(
          "No SecurityFilterChain has a login, and a browser sends no bearer token, so the console's page may answer 401."
              + " Add a chain with securityMatcher(\"{}/**\") and httpBasic, formLogin or oauth2Login",
          settings.path());
    }
    return new ApplicationAccess(
        settings.roles(),
        context.getBean(KeyAccess.class),
        hasSpringSecurity,
        application.getEnvironment(),
        security);
  }

  /** Returns whether a chain identifies the user of a browser in one of Spring Security's ways. */
  static boolean hasLogin(Collection<SecurityFilterChain> chains) {
    return chains.stream()
        .flatMap(chain -> chain.getFilters().stream())
        .anyMatch(filter ->
            filter instanceof AbstractAuthenticationProcessingFilter
                || filter instanceof BasicAuthenticationFilter
                || filter instanceof AbstractPreAuthenticatedProcessingFilter);
  }

  /** Answers the requests that wait, so that the web server's shutdown need not wait for them. */
  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (running != null && application.equals(event.getApplicationContext())) {
      engine().getBeansOfType(Watch.class).values().forEach(watch -> watch.stop());
    }
  }

  /** Comes before the worker, which waits for the web server. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  /** The servlet for the base path. The server creates it before the console starts. */
  Servlet servlet() {
    return entrance;
  }

  /**
   * Returns a filter that takes requests with an API key straight to the servlet, which checks the
   * key. Spring Security would send them to the application's login.
   */
  Filter keyFilter() {
    return (request, response, chain) -> {
      if (application.containsBean(SECURITY) && KeyAccess.showsKey((HttpServletRequest) request)) {
        entrance.service(request, response);
      } else {
        chain.doFilter(request, response);
      }
    };
  }

  private final class Entrance extends GenericServlet {
    private static final long serialVersionUID = 1L;

    @Override
    public void service(ServletRequest asked, ServletResponse answer)
        throws ServletException, IOException {
      HttpServletRequest request = (HttpServletRequest) asked;
      HttpServletResponse response = (HttpServletResponse) answer;
      Running now = running;
      if (now == null) {
        response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        return;
      }
      if (request.getPathInfo() == null) { // the console's relative links need the slash
        response.sendRedirect(request.getContextPath() + settings.path() + "/");
        return;
      }
      if (!BasePath.isExact(request)) {
        response.sendError(HttpServletResponse.SC_BAD_REQUEST);
        return;
      }
      response.setHeader("X-Content-Type-Options", "nosniff");
      response.setHeader("Referrer-Policy", "no-referrer");
      response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
      now.access()
          .admit(request, response, initialized(now.servlet(), getServletConfig())::service);
    }
  }

  private synchronized Servlet initialized(Servlet servlet, ServletConfig config)
      throws ServletException {
    if (servlet.getServletConfig() == null) {
      servlet.init(config);
    }
    return servlet;
  }

  @Override
  public void stop() {
    Running was = running;
    running = null;
    if (was != null) {
      was.context().close();
    }
  }

  @Override
  public boolean isRunning() {
    return running != null;
  }

  @Override
  public int getPhase() {
    return EmbeddedEngine.PHASE + 1;
  }
}
