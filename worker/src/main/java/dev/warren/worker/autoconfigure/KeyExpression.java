package dev.warren.worker.autoconfigure;

import dev.warren.wire.TurnRule;
import dev.warren.worker.bean.StoredMethod;
import dev.warren.worker.reflect.SecretParameters;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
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
  private final boolean readsSecret;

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
    this.readsSecret =
        IntStream.range(0, stored.method().getParameterCount())
            .anyMatch(index -> readsSecret(all, index));
  }

  /** Goes by the declaration and not by the values, so that all calls with one key agree. */
  private boolean readsSecret(SpelNode node, int index) {
    Parameter parameter = stored.method().getParameters()[index];
    String head = (node instanceof CompoundExpression ? node.getChild(0) : node).toStringAST();
    boolean isArgument =
        List.of("#" + parameter.getName(), "#p" + index, "#a" + index).contains(head);
    if (isArgument) {
      // Without a member, the key is the text of the whole argument.
      List<String> members = List.of(node.toStringAST().substring(head.length()).split("\\W+"));
      boolean isWhole =
          node instanceof VariableReference || members.equals(List.of("", "toString"));
      Predicate<String> isRead =
          name ->
              isWhole
                  || members.stream()
                      .anyMatch(
                          one -> one.equalsIgnoreCase(name) || one.equalsIgnoreCase("get" + name));
      if (SecretParameters.isAnnotated(stored.owner(), stored.method(), index)
          || SecretParameters.hasSecret(
              stored.resolved(parameter.getParameterizedType()), isRead)) {
        return true;
      }
    }
    return IntStream.range(isArgument ? 1 : 0, node.getChildCount())
        .anyMatch(child -> readsSecret(node.getChild(child), index));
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
    return readsSecret || SecretParameters.hasSecret(key.getClass(), name -> true)
        ? TurnRule.digest(text)
        : text;
  }
}
