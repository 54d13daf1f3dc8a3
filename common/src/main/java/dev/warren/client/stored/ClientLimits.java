package dev.warren.client.stored;

import dev.warren.Limit;
import dev.warren.Limits;
import dev.warren.wire.ClientAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.springframework.boot.health.contributor.Status;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The limits of the store that a client reaches. Thread-safe.
 *
 * @param guard is asked before each change of the store, and gets the call's name
 */
record ClientLimits(Management engine, Consumer<String> guard) implements Limits {

  @Override
  public void put(String name, Limit total, Limit perKey) {
    put(Map.of("name", name, "limit", json(total).set("perKey", json(perKey))));
  }

  @Override
  public void put(String name, String key, Limit own) {
    put(Map.of("name", name, "key", key, "limit", json(own)));
  }

  private void put(Map<String, ?> limit) {
    guard.accept("limits().put");
    engine.change(ClientAction.PUT_LIMIT, limit);
  }

  @Override
  public boolean delete(String name) {
    return delete(Map.of("name", name));
  }

  @Override
  public boolean delete(String name, String key) {
    return delete(Map.of("name", name, "key", key));
  }

  private boolean delete(Map<String, ?> which) {
    guard.accept("limits().delete");
    return engine.change(ClientAction.DELETE_LIMIT, which).path("existed").asBoolean(false);
  }

  @Override
  public List<Status> list() {
    return Management.page(engine.ask(ClientAction.FIND_LIMITS, Map.of()), Status.class).items();
  }

  @Override
  public Optional<Limit> find(String name, String key) {
    return Management.page(
            engine.ask(ClientAction.FIND_LIMITS, Map.of("name", name, "key", key)), Limit.class)
        .items()
        .stream()
        .findAny();
  }

  private static ObjectNode json(Limit limit) {
    return JsonMapper.shared().<ObjectNode>valueToTree(limit).removeNulls();
  }
}
