package dev.warren.worker.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.ParameterNameDiscoverer;
import org.springframework.expression.ParseException;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.util.ObjectUtils;

/** The {@link dev.warren.worker.Stored#key} of a method. Thread-safe. */
final class KeyExpression {

  private static final ParameterNameDiscoverer NAMES = new DefaultParameterNameDiscoverer();

  private final StoredMethod stored;
  private final SpelExpression expression;

  KeyExpression(StoredMethod stored) {
    this.stored = stored;
    String text = stored.annotation().key();
    try {
      this.expression = new SpelExpressionParser().parseRaw(text);
    } catch (ParseException e) {
      throw stored.refused("its key is no expression: " + e.getMessage());
    }
    List<String> known = variables();
    SpelNode all = expression.getAST();
    SpelNode first = all instanceof CompoundExpression ? all.getChild(0) : all;
    if (first instanceof PropertyOrFieldReference
        || !variablesIn(all).allMatch(one -> one.equals("#this") || known.contains(one))) {
      throw stored.refused(
          "its key \"%s\" must use the arguments, which are %s".formatted(text, known));
    }
  }

  private List<String> variables() {
    List<String> all = new ArrayList<>();
    for (String name :
        Objects.requireNonNullElse(NAMES.getParameterNames(stored.method()), new String[0])) {
      all.add("#" + name);
    }
    for (int i = 0; i < stored.method().getParameterCount(); i++) {
      all.addAll(List.of("#p" + i, "#a" + i));
    }
    return all;
  }

  /** An unknown variable would be null, and so no key. */
  private static Stream<String> variablesIn(SpelNode node) {
    return node instanceof VariableReference
        ? Stream.of(node.toStringAST())
        : IntStream.range(0, node.getChildCount())
            .mapToObj(node::getChild)
            .flatMap(KeyExpression::variablesIn);
  }

  @Nullable String of(@Nullable Object[] arguments) {
    Object key =
        expression.getValue(
            new MethodBasedEvaluationContext(null, stored.method(), arguments, NAMES));
    if (key == null) {
      return null;
    }
    String text = key.toString();
    if (text.equals(ObjectUtils.identityToString(key))) {
      throw new IllegalArgumentException(
          "the call of %s is not stored: its key is a %s without toString(), so equal keys would differ; use a field of it, such as its id"
              .formatted(stored, key.getClass().getSimpleName()));
    }
    return text;
  }
}
