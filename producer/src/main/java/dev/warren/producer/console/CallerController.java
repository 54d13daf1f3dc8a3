package dev.warren.producer.console;

import dev.warren.engine.api.WorkersApi;
import dev.warren.producer.security.Scope;
import dev.warren.producer.security.SecuritySettings;
import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Answers who the caller is, so that a page shows only what the caller may do. */
@RestController
@RequestMapping(path = "/api/v1/me", produces = MediaType.APPLICATION_JSON_VALUE)
public final class CallerController {

  /**
   * A caller.
   *
   * @param caller the name of the API key, or the subject of the token
   * @param scopes what the caller may do
   * @param version the producer's version; null if it runs without its jar
   */
  public record CallerView(
      String caller, List<String> scopes, FeaturesView features, @Nullable String version) {

    /**
     * What this producer offers.
     *
     * @param readOnly whether it accepts no changes but new tasks
     * @param observe which events of workers it reads: {@code off}, {@code workers} or {@code
     *     tasks}
     * @param traceUrl where a trace is shown; {@code {traceId}} stands for its id. Null if unknown
     */
    public record FeaturesView(boolean readOnly, String observe, @Nullable String traceUrl) {}
  }

  private final SecuritySettings settings;
  private final String observe;
  private final @Nullable String traceUrl;

  CallerController(
      SecuritySettings settings, WorkersApi workers, ObjectProvider<ConsoleSettings> console) {
    this.settings = settings;
    this.observe = workers.observes();
    ConsoleSettings available = console.getIfAvailable();
    this.traceUrl = available == null ? null : available.traceUrl();
  }

  @GetMapping
  @Operation(summary = "Ask for the caller's name and scopes")
  CallerView me(Principal caller) {
    return new CallerView(
        caller.getName(),
        Arrays.stream(Scope.values())
            .filter(scope -> scope.isGrantedTo(caller))
            .map(Scope::toString)
            .toList(),
        new CallerView.FeaturesView(settings.readOnly(), observe, traceUrl),
        CallerController.class.getPackage().getImplementationVersion());
  }
}
