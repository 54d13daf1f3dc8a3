package dev.warren.engine.flow;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.engine.request.RequestBinder;
import dev.warren.wire.RefusalException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;
import tools.jackson.databind.json.JsonMapper;

/** The settings of one limit, below {@code warren.limits.<name>}. */
public record LimitSettings(
    @Nullable Integer concurrent,
    @Nullable String rate,
    @Nullable Integer burst,
    Limit.@Nullable Rule perKey) {

  private static final String PREFIX = "warren.limits";

  /**
   * Reads all limits, by name.
   *
   * @param binder asked for only if there is a limit
   * @throws ConfigurationException that names a wrong limit
   */
  public static Map<String, Limit> read(Environment settings, Supplier<RequestBinder> binder) {
    Map<String, Limit> declared = new TreeMap<>();
    Binder.get(settings)
        .bind(
            PREFIX,
            Bindable.mapOf(String.class, LimitSettings.class),
            new NoUnboundElementsBindHandler(
                BindHandler.DEFAULT, new UnboundElementsSourceFilter()))
        .orElseGet(Map::of)
        .forEach((name, limit) -> {
          try {
            declared.put(name, read(name, limit, binder.get()));
          } catch (RefusalException e) {
            throw new ConfigurationException(
                "%s.%s: %s".formatted(PREFIX, name, e.getMessage()), e);
          }
        });
    return declared;
  }

  /**
   * Reads a limit from a record or a map with the members of {@link LimitBody}.
   *
   * @throws RefusalException that names each wrong member
   */
  public static Limit read(String name, Object members, RequestBinder binder) {
    return LimitBody.read(name, JsonMapper.shared().valueToTree(members), binder);
  }
}
