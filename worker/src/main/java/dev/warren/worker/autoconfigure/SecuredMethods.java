package dev.warren.worker.autoconfigure;

import dev.warren.ContextCarrier;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.autoconfigure.ContextSettings;
import dev.warren.worker.TaskInterceptor;
import dev.warren.worker.reflect.BeanMethod;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.expression.ParseException;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.BeanReference;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.MethodReference;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.ast.TypeReference;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.util.ClassUtils;

/**
 * Refuses a task whose method security needs a principal, if nothing brings one to the task. Spring
 * Security checks the method where the task runs, so each of its runs would fail.
 */
@NullMarked
final class SecuredMethods {

  private static final String SECURITY = "org.springframework.security.";
  private static final String PERMIT_ALL = "jakarta.annotation.security.PermitAll";

  /** Within each group, an annotation of the method replaces those of its class. */
  private static final List<Set<String>> ANNOTATIONS =
      List.of(
          Set.of(SECURITY + "access.prepost.PreAuthorize"),
          Set.of(SECURITY + "access.prepost.PostAuthorize"),
          Set.of(SECURITY + "access.prepost.PreFilter"),
          Set.of(SECURITY + "access.prepost.PostFilter"),
          Set.of(SECURITY + "access.annotation.Secured"),
          Set.of("jakarta.annotation.security.RolesAllowed", PERMIT_ALL));

  /** The members of an expression's root object that say nothing about the caller. */
  private static final Set<String> WITHOUT_PRINCIPAL =
      Set.of("permitAll", "permitAll()", "filterObject", "returnObject");

  /** The carrier of {@code warren.context.*}, which is no code of the application. */
  private static final String BUILT_IN_CARRIER = "warrenContext";

  private static final boolean IS_PRESENT =
      ClassUtils.isPresent(SECURITY + "core.Authentication", null);

  private static final Logger log = LoggerFactory.getLogger(SecuredMethods.class);

  private SecuredMethods() {}

  /**
   * Checks one task of a bean's class.
   *
   * @throws ConfigurationException if the task needs a principal, and cannot get one
   */
  static void requirePrincipal(ListableBeanFactory beans, Class<?> type, Method method) {
    String annotation = IS_PRESENT ? needingPrincipal(type, method).orElse(null) : null;
    if (annotation == null
        || beans.getBeanProvider(ContextSettings.class).stream()
            .anyMatch(ContextSettings::principal)
        || !isEnforced(beans, type, method)) {
      return;
    }
    List<String> own = ownCarriers(beans);
    if (own.isEmpty()) {
      throw BeanMethod.refused(
          method,
          ("its @%s is checked where the task runs, and no principal travels there; set"
                  + " warren.context.principal=true in callers and workers, or move the annotation"
                  + " to the method that makes the call")
              .formatted(annotation));
    }
    log.warn(
        "Task {}.{} has @{}, so it fails unless one of the beans {} sets a principal; if none does, set warren.context.principal=true",
        type.getSimpleName(),
        method.getName(),
        annotation,
        own);
  }

  /** Returns the name of an annotation of the method that needs a principal. */
  private static Optional<String> needingPrincipal(Class<?> type, Method method) {
    return ANNOTATIONS.stream()
        .flatMap(group -> nearest(group, type, method).stream())
        .filter(SecuredMethods::needsPrincipal)
        .map(found -> found.getType().getSimpleName())
        .findFirst();
  }

  private static Optional<MergedAnnotation<?>> nearest(
      Set<String> group, Class<?> type, Method method) {
    return Stream.<AnnotatedElement>of(method, method.getDeclaringClass(), type)
        .<MergedAnnotation<?>>flatMap(
            where -> MergedAnnotations.from(where, SearchStrategy.TYPE_HIERARCHY).stream())
        .filter(found -> group.contains(found.getType().getName()))
        .findFirst();
  }

  private static boolean needsPrincipal(MergedAnnotation<?> annotation) {
    if (!(annotation.getValue("value").orElse(null) instanceof String expression)) {
      return !annotation.getType().getName().equals(PERMIT_ALL); // the others list roles
    }
    try {
      return mayReadPrincipal(new SpelExpressionParser().parseRaw(expression).getAST(), true);
    } catch (ParseException e) {
      return true; // it is the template of a meta-annotation
    }
  }

  /** A bean or a static method may read the security context, too. */
  private static boolean mayReadPrincipal(SpelNode node, boolean isOnRoot) {
    boolean reads =
        switch (node) {
          case BeanReference _, TypeReference _ -> true;
          case VariableReference _ -> Set.of("#root", "#this").contains(node.toStringAST());
          case PropertyOrFieldReference _, MethodReference _ ->
              isOnRoot && !WITHOUT_PRINCIPAL.contains(node.toStringAST());
          default -> false;
        };
    return reads
        || IntStream.range(0, node.getChildCount())
            .anyMatch(i ->
                mayReadPrincipal(
                    node.getChild(i), i == 0 || !(node instanceof CompoundExpression)));
  }

  /** An annotation has no effect unless the application has enabled its kind. */
  private static boolean isEnforced(ListableBeanFactory beans, Class<?> type, Method method) {
    return beans.getBeansOfType(PointcutAdvisor.class, true, false).values().stream()
        .filter(advisor -> advisor.getClass().getName().startsWith(SECURITY))
        .map(PointcutAdvisor::getPointcut)
        .anyMatch(cut ->
            cut.getClassFilter().matches(type) && cut.getMethodMatcher().matches(method, type));
  }

  /** Returns the names of the application's beans that may set a principal before a task. */
  private static List<String> ownCarriers(ListableBeanFactory beans) {
    return Stream.of(ContextCarrier.class, TaskInterceptor.class)
        .flatMap(kind -> Stream.of(beans.getBeanNamesForType(kind, true, false)))
        .filter(name -> !name.equals(BUILT_IN_CARRIER))
        .toList();
  }
}
