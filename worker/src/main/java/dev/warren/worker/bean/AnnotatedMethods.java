package dev.warren.worker.bean;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.MethodIntrospector.MetadataLookup;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Component;

/** Finds the methods of an application's beans that have an annotation, without creating beans. */
public final class AnnotatedMethods {

  private AnnotatedMethods() {}

  /** Finds the methods in the order of the beans. */
  public static void forEach(
      ListableBeanFactory beans,
      Class<? extends Annotation> annotation,
      BiConsumer<String, Method> found) {
    forEachClass(
        beans,
        (name, type) -> of(type, annotation).forEach((method, its) -> found.accept(name, method)));
  }

  /** Finds the classes of the application's own beans, with the name of each bean. */
  public static void forEachClass(ListableBeanFactory beans, BiConsumer<String, Class<?>> found) {
    BeanClasses classes = new BeanClasses(beans);
    for (String name : classes.names()) {
      Class<?> type = classes.of(name);
      if (type != null && !isSprings(type)) {
        found.accept(name, type);
      }
    }
  }

  /**
   * Whether a bean is Spring's own. Searching the methods of all these beans would slow down the
   * start of a child noticeably.
   */
  public static boolean isSprings(Class<?> type) {
    return type.getName().startsWith("org.springframework.")
        && !AnnotatedElementUtils.isAnnotated(type, Component.class);
  }

  public static <A extends Annotation> Map<Method, A> of(Class<?> type, Class<A> annotation) {
    return MethodIntrospector.selectMethods(
        type,
        (MetadataLookup<@Nullable A>)
            method -> AnnotatedElementUtils.findMergedAnnotation(method, annotation));
  }
}
