package dev.warren.engine.intake;

import dev.warren.engine.ClientPermissions;
import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.HistoryApi;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.logging.OncePerMinute;
import dev.warren.wire.ClientAction;
import dev.warren.wire.codec.OneLine;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a client may do, and records it as what happens over REST is recorded. Thread-safe.
 */
final class RequestAudit {
  /** The broker does not say whose message it delivers. No name of an API key has a colon. */
  private static final String ON_BROKER = "broker:client";

  private static final String WITHIN = "engine:application";

  /** What REST answers to such a change. */
  private static final int ACCEPTED = 202;

  private static final int OK = 200;
  private static final int FORBIDDEN = 403;
  private static final int LONGEST_TEXT = 200;

  private final HistoryApi history;
  private final ClientPermissions permissions;

  private final OncePerMinute repeats = new OncePerMinute();

  RequestAudit(HistoryApi history, ClientPermissions permissions) {
    this.history = history;
    this.permissions = permissions;
  }

  /** Returns a client as the engine's API sees it. A Celery client is null. */
  ApiCaller caller(@Nullable Recipient client) {
    return new ApiCaller() {
      @Override
      public String name() {
        return isOnBroker(client) ? ON_BROKER : WITHIN;
      }

      @Override
      public boolean isJava() {
        return true;
      }

      @Override
      public void requireArguments() {
        // The permission to search covers them.
      }

      @Override
      public void changed(String action, Object subject, String parameters, long count) {
        record(name(), action, subject.toString(), parameters, count, ACCEPTED);
      }
    };
  }

  private static boolean isOnBroker(@Nullable Recipient client) {
    return client == null || client.within() == null;
  }

  /**
   * Checks a permission.
   *
   * @throws IllegalArgumentException if the client lacks it
   */
  void require(@Nullable Recipient client, ClientAction.Permission needed) {
    if (isOnBroker(client) && !permissions.allowClients().contains(needed)) {
      String name = needed.name().toLowerCase(Locale.ROOT);
      if (repeats.tryAcquire(name)) {
        record(ON_BROKER, "client.refused", name, "", 0, FORBIDDEN);
      }
      throw new IllegalArgumentException(
          "the engine does not allow this over the broker; add '%s' to warren.producer.allow-clients in the settings of every engine"
              .formatted(name));
    }
  }

  /**
   * A page that repeats its search would bury the changes, so an equal one counts once a minute.
   */
  void read(Recipient client, String action, String parameters) {
    if (isOnBroker(client) && repeats.tryAcquire(action + " " + parameters)) {
      record(ON_BROKER, action, "", parameters, 0, OK);
    }
  }

  private void record(
      String caller, String action, String subject, String parameters, long count, int status) {
    history.record(caller, action, brief(subject), brief(parameters), count, status);
  }

  private static String brief(String text) {
    return TaskStateMachine.shortened(OneLine.of(text), LONGEST_TEXT);
  }
}
