package dev.warren.producer.audit;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.db.StoreUnavailableException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Details that the audit cannot derive from the path of an {@link Audited} operation. Without a
 * note, a call that succeeds has changed one thing.
 *
 * @param parameters what the caller chose; never arguments of tasks
 * @param count how many tasks, groups or messages were changed
 */
public record AuditNote(String parameters, long count) {

  private static final String ATTRIBUTE = AuditNote.class.getName();
  private static final AuditNote UNCHANGED = new AuditNote("", 0);

  /** Adds what the caller chose. The call is then recorded even if it fails afterwards. */
  public static void add(HttpServletRequest request, String parameters) {
    add(request, parameters, 1);
  }

  /** As {@link #add(HttpServletRequest, String)}, for several tasks, groups or messages. */
  public static void add(HttpServletRequest request, String parameters, long count) {
    request.setAttribute(ATTRIBUTE, new AuditNote(parameters, count));
  }

  /** The call has changed nothing, as a dry run. It is not recorded. */
  public static void unchanged(HttpServletRequest request) {
    request.setAttribute(ATTRIBUTE, UNCHANGED);
  }

  /**
   * Makes a change, and returns its result. If the broker or the database fails meanwhile, the call
   * is recorded as one with an unknown outcome. A part of the change may have happened.
   */
  public static <T extends @Nullable Object> T during(
      HttpServletRequest request, Supplier<T> change) {
    try {
      return change.get();
    } catch (BrokerUnavailableException | StoreUnavailableException e) {
      add(request, "outcome unknown", 0);
      throw e;
    }
  }

  /** What to record of a call; null for nothing. */
  static @Nullable AuditNote of(HttpServletRequest request, int status) {
    if (request.getAttribute(ATTRIBUTE) instanceof AuditNote note) {
      return note == UNCHANGED ? null : note;
    }
    return status < 400 ? new AuditNote("", 1) : null;
  }
}
