package dev.warren.engine.why;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A reason why a task waits, or that it does not.
 *
 * @param code never changes: callers decide by it
 * @param detail one sentence for people
 * @param fields more about this case; those that are null are left out
 */
public record Reason(String code, String detail, @JsonAnyGetter Map<String, Object> fields) {

  static Reason of(String code, String detail) {
    return new Reason(code, detail, new LinkedHashMap<>());
  }

  Reason with(String name, @Nullable Object value) {
    if (value != null) {
      fields.put(name, value);
    }
    return this;
  }
}
