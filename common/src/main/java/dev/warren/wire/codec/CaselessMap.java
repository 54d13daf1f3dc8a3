package dev.warren.wire.codec;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.NullUnmarked;

/**
 * The copy of a map that ignores the case of its keys. It keeps their order and spelling. A key in
 * another spelling costs a scan, which suits the few columns of a row.
 */
@NullUnmarked // its values may be null, and so may any result
final class CaselessMap extends LinkedHashMap<Object, Object> {
  private static final long serialVersionUID = 1L;

  CaselessMap(Map<?, ?> entries) {
    super(entries);
  }

  private Object asStored(Object key) {
    if (key instanceof String text && !super.containsKey(key)) {
      for (Object known : keySet()) {
        if (known instanceof String other && other.equalsIgnoreCase(text)) {
          return known;
        }
      }
    }
    return key;
  }

  @Override
  public boolean containsKey(Object key) {
    return super.containsKey(asStored(key));
  }

  @Override
  public Object get(Object key) {
    return super.get(asStored(key));
  }

  @Override
  public Object getOrDefault(Object key, Object fallback) {
    return super.getOrDefault(asStored(key), fallback);
  }

  @Override
  public Object put(Object key, Object value) {
    return super.put(asStored(key), value);
  }

  @Override
  public void putAll(Map<?, ?> entries) {
    entries.forEach(this::put);
  }

  @Override
  public Object putIfAbsent(Object key, Object value) {
    return super.putIfAbsent(asStored(key), value);
  }

  @Override
  public Object computeIfAbsent(Object key, Function<? super Object, ?> create) {
    return super.computeIfAbsent(asStored(key), create);
  }

  @Override
  public Object compute(Object key, BiFunction<? super Object, ? super Object, ?> change) {
    return super.compute(asStored(key), change);
  }

  @Override
  public Object merge(
      Object key, Object value, BiFunction<? super Object, ? super Object, ?> join) {
    return super.merge(asStored(key), value, join);
  }

  @Override
  public Object remove(Object key) {
    return super.remove(asStored(key));
  }
}
