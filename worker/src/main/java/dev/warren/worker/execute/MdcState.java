package dev.warren.worker.execute;

import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * The {@link MDC} of a thread at one point in time, so that later changes can be undone. Used by
 * that thread only.
 *
 * <p>A chunk asks for this after each item, so it must cost next to nothing if nothing changed.
 * Logback answers with the same map until somebody changes the MDC. Other libraries make a copy
 * each time, which then is compared.
 */
final class MdcState {

  private static final boolean LOGBACK =
      MDC.getMDCAdapter()
          .getClass()
          .getName()
          .equals("ch.qos.logback.classic.util.LogbackMDCAdapter");

  private @Nullable Map<String, String> values = current();

  /** Undoes all changes since this object was made. */
  void restore() {
    Map<String, String> now = current();
    if (now == values || !LOGBACK && Objects.equals(now, values)) {
      return;
    }
    if (values == null) {
      MDC.clear();
    } else {
      MDC.setContextMap(values);
    }
    values = current();
  }

  private static @Nullable Map<String, String> current() {
    return LOGBACK ? Logback.current() : MDC.getCopyOfContextMap();
  }

  /** In a class of its own, because Logback may be missing. */
  private static final class Logback {

    static @Nullable Map<String, String> current() {
      return ((LogbackMDCAdapter) MDC.getMDCAdapter()).getPropertyMap();
    }
  }
}
