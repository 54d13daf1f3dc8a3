package dev.warren.engine;

import dev.warren.wire.ClientAction;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * What the clients on the broker may do, beyond storing tasks and handling those whose ids they
 * know.
 *
 * @param allowClients what every account that may write to the intake may do from Java: some of
 *     search, bulk, queues, schedules and limits. The application that has the engine may always do
 *     all. Default: none
 */
@ConfigurationProperties("warren.producer")
public record ClientPermissions(Set<ClientAction.Permission> allowClients) {
  /** Fills in what was left out. */
  public ClientPermissions(@Nullable Set<ClientAction.Permission> allowClients) {
    this.allowClients = allowClients == null ? Set.of() : Set.copyOf(allowClients);
  }
}
