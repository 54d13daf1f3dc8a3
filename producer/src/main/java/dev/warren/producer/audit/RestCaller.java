package dev.warren.producer.audit;

import dev.warren.engine.api.ApiCaller;
import dev.warren.producer.security.Scope;
import dev.warren.wire.Precondition;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.function.Function;
import org.springframework.http.HttpHeaders;

/** The caller of a request, as the engine's API sees it. Use it on the request's thread. */
public record RestCaller(HttpServletRequest request) implements ApiCaller {

  /**
   * Makes a change. The audit gets an entry only if the API reports one, or if its outcome is
   * unknown.
   */
  public static <T> T change(HttpServletRequest request, Function<ApiCaller, T> operation) {
    AuditNote.unchanged(request);
    return AuditNote.during(request, () -> operation.apply(new RestCaller(request)));
  }

  @Override
  public String name() {
    Principal caller = request.getUserPrincipal();
    return caller == null ? "" : caller.getName();
  }

  @Override
  public Precondition expected() {
    return new Precondition(
        request.getHeader(HttpHeaders.IF_MATCH), request.getHeader(HttpHeaders.IF_NONE_MATCH));
  }

  @Override
  public void requireArguments() {
    Scope.READ_ARGS.require();
  }

  /**
   * The entry waits for the status of the answer. {@link Audited} names its action, and the path
   * its subject.
   */
  @Override
  public void changed(String action, Object subject, String parameters, long count) {
    AuditNote.add(request, parameters, count);
  }
}
