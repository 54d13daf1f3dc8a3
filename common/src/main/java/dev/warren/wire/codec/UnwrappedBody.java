package dev.warren.wire.codec;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a task without the wrappers of bare numbers and bytes, and the hints that stand
 * beside them in a message. Writing those wrappers, only to parse and remove them, would cost many
 * times more than a chunk of numbers or a large block does.
 */
@NullMarked
public record UnwrappedBody(
    List<@Nullable Object> args, Map<String, @Nullable Object> kwargs, TypeHints hints) {

  /** No chunk is deeper or longer. Other lists are left to the writer, which has the limits. */
  private static final int MAX_DEPTH = 3;

  private static final int MAX_ITEMS = 100_000;

  /** Returns null if no argument has such a wrapper, or one may have another. */
  public static @Nullable UnwrappedBody of(List<?> args, Map<String, ?> kwargs) {
    List<@Nullable Object> plainArgs = new ArrayList<>(args.size());
    TypeHints ofArgs = unwrapAll(args, plainArgs, 0);
    if (ofArgs == null) {
      return null;
    }
    Map<String, @Nullable Object> plainKwargs = new LinkedHashMap<>();
    Map<String, TypeHints> fields = new LinkedHashMap<>();
    for (Map.Entry<String, ?> named : kwargs.entrySet()) {
      List<@Nullable Object> plain = new ArrayList<>(1);
      TypeHints hints = unwrap(named.getValue(), plain, 0);
      if (hints == null) {
        return null;
      }
      plainKwargs.put(named.getKey(), plain.getFirst());
      if (!hints.isEmpty()) {
        fields.put(named.getKey(), hints);
      }
    }
    if (ofArgs.isEmpty() && fields.isEmpty()) {
      return null;
    }
    NavigableMap<Integer, TypeHints> parts = new TreeMap<>(); // of [args, kwargs, embed]
    TypeHints.append(parts, 0, ofArgs);
    TypeHints.append(parts, 1, TypeHints.ofParts(fields, TypeHints.NO_ITEMS));
    TypeHints.append(parts, 2, TypeHints.NONE);
    return new UnwrappedBody(plainArgs, plainKwargs, TypeHints.ofParts(Map.of(), parts));
  }

  private static @Nullable TypeHints unwrapAll(
      List<?> values, List<@Nullable Object> plain, int depth) {
    NavigableMap<Integer, TypeHints> items = new TreeMap<>();
    TypeHints previous = TypeHints.NONE;
    for (Object value : values) {
      TypeHints hints = unwrap(value, plain, depth);
      if (hints == null) {
        return null;
      }
      if (!Secrets.isIdentical(hints, previous)) {
        TypeHints.append(items, plain.size() - 1, hints);
        previous = hints;
      }
    }
    return TypeHints.ofParts(Map.of(), items);
  }

  /**
   * Adds a value's plain form to a list, and returns its hints; null if only writing finds them.
   */
  private static @Nullable TypeHints unwrap(
      @Nullable Object value, List<@Nullable Object> plain, int depth) {
    return switch (value) {
      case CheckedValue checked when checked.needsOnlyItsClass() -> {
        plain.add(checked.value());
        yield Objects.requireNonNull(PlainTypes.hintOf(checked.value()));
      }
      case HintedScalarNode node when node.hints.type() != null -> {
        plain.add(node.scalar);
        yield node.hints;
      }
      case CheckedValue _, StyledValue _ -> null;
      case List<?> items when depth >= MAX_DEPTH || items.size() > MAX_ITEMS -> null;
      case List<?> items -> { // of a chunk, because a user's own list is in a CheckedValue
        List<@Nullable Object> parts = new ArrayList<>(items.size());
        plain.add(parts);
        yield unwrapAll(items, parts, depth + 1);
      }
      case null, default -> {
        plain.add(value);
        yield TypeHints.NONE;
      }
    };
  }
}
