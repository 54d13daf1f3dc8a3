package dev.warren.client.stored;

import dev.warren.Limit;
import dev.warren.Limits;
import dev.warren.wire.ClientAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.health.contributor.Status;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The limits of the store that a client reaches. Thread-safe. */
record ClientLimits(Management engine) implements Limits {

  @Override
  public void put(String name, Limit total, Limit perKey) {
    engine.change(
        ClientAction.PUT_LIMIT,
        Map.of("name", name, "limit", json(total).set("perKey", json(perKey))));
  }

  @Override
  public void put(String name, String key, Limit own) {
    engine.change(ClientAction.PUT_LIMIT, Map.of("name", name, "key", key, "limit", json(own)));
  }

  @Override
  public boolean delete(String name) {
    return engine
        .change(ClientAction.DELETE_LIMIT, Map.of("name", name))
        .path("existed")
        .asBoolean(false);
  }

  @Override
  public boolean delete(String name, String key) {
    return engine
        .change(ClientAction.DELETE_LIMIT, Map.of("name", name, "key", key))
        .path("existed")
        .asBoolean(false);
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
