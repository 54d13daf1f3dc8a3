package dev.warren.wire.codec;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a map or a set finds its keys as a plain one does. JSON has only the entries, so
 * the copy of any other would answer differently.
 */
@NullMarked
final class Lookups {
  private static final Set<Class<?>> USUAL =
      Set.copyOf(
          List.<Class<?>>of(
              HashMap.class,
              LinkedHashMap.class,
              HashSet.class,
              LinkedHashSet.class,
              Map.of().getClass(),
              Map.of(1, 1).getClass(),
              Set.of().getClass(),
              Set.of(1).getClass()));

  /** The libraries whose maps and sets have no entry that they do not list. */
  private static final Pattern KNOWN =
      Pattern.compile(
          "(com\\.google\\.(common\\.collect|protobuf)|kotlin\\.collections|org\\.hibernate\\.collection"
              + "|org\\.springframework\\.util|dev\\.warren\\.wire\\.codec)\\..*");

  private static final Set<String> LOOKUPS = Set.of("get", "containsKey", "contains");

  private static final ClassValue<Boolean> IS_KNOWN =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return Stream.of(type.getMethods())
              .filter(method -> LOOKUPS.contains(method.getName()) && !method.isBridge())
              .filter(method -> List.of(method.getParameterTypes()).equals(List.of(Object.class)))
              .map(method -> method.getDeclaringClass())
              .allMatch(
                  owner -> ValueCheck.isJdk(owner) || KNOWN.matcher(owner.getName()).matches());
        }
      };

  private Lookups() {}

  /** Returns whether a map ignores the case of its keys, like a row of Spring's JDBC. */
  static boolean ignoresCase(Map<?, ?> map) {
    return !USUAL.contains(map.getClass()) && findsOtherCase(map.keySet(), map::containsKey);
  }

  /**
   * A wrapper, such as an unmodifiable view, hides its map's class. So this asks the map itself.
   */
  private static boolean findsOtherCase(Collection<?> keys, Predicate<Object> contains) {
    for (Object key : keys) {
      if (!(key instanceof String text)) {
        return false;
      }
      String lower = text.toLowerCase(Locale.ROOT);
      String other = lower.equals(text) ? text.toUpperCase(Locale.ROOT) : lower;
      if (!other.equals(text)) {
        return contains.test(other) && keys.stream().noneMatch(other::equals);
      }
    }
    return false;
  }

  /**
   * Returns what a plain copy of a container would lose, with the remedy; null if nothing. A map
   * that ignores case loses nothing, because its hint says so.
   */
  static @Nullable String loss(Object container) {
    if (container instanceof List<?> || USUAL.contains(container.getClass())) {
      return null;
    }
    boolean isPlain =
        switch (container) {
          case Properties table -> table.keySet().containsAll(table.stringPropertyNames());
          case SortedMap<?, ?> map when !isNatural(map.comparator()) ->
              String.CASE_INSENSITIVE_ORDER.equals(map.comparator());
          case SortedSet<?> set when !isNatural(set.comparator()) -> false;
          case PriorityQueue<?> queue -> queue.isEmpty();
          case Map<?, ?> map -> IS_KNOWN.get(map.getClass()) && !isByIdentity(map.keySet());
          case Set<?> set ->
              IS_KNOWN.get(set.getClass())
                  && !isByIdentity(set)
                  && !findsOtherCase(set, set::contains);
          default -> true;
        };
    return isPlain
        ? null
        : "a %s would arrive without its own way to find or order its entries; pass a List, a LinkedHashSet or a LinkedHashMap"
            .formatted(container.getClass().getName());
  }

  private static boolean isNatural(@Nullable Comparator<?> order) {
    return order == null
        || order.equals(Comparator.naturalOrder())
        || order.equals(Comparator.reverseOrder());
  }

  private static boolean isByIdentity(Set<?> keys) {
    return keys.getClass().getName().startsWith("java.util.IdentityHashMap")
        || (!keys.isEmpty()
            && keys.iterator().next() instanceof String first
            && !keys.contains(String.valueOf(first.toCharArray())));
  }
}
