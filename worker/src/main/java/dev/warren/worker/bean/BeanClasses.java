package dev.warren.worker.bean;

import dev.warren.TaskApi;
import dev.warren.logging.OncePerMinute;
import dev.warren.worker.Durable;
import dev.warren.worker.PoolInitializer;
import dev.warren.worker.Schedule;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringValueResolver;

/**
 * The classes of an application's beans, behind their proxies. A bean that does not exist yet shows
 * only its declared type, which may be an interface, until it is {@link #reveal revealed}.
 */
public final class BeanClasses {
  private static final Logger log = LoggerFactory.getLogger(BeanClasses.class);
  private static final OncePerMinute FAILURES = new OncePerMinute();
  private static final String REVEALED = BeanClasses.class.getName();
  private static final String SPRING = "org.springframework.";
  private static final List<String> ANNOTATIONS =
      Stream.of(Task.class, Durable.class, Stored.class, Schedule.class, PoolInitializer.class)
          .map(Class::getName)
          .toList();

  private final ConfigurableListableBeanFactory beans;

  public BeanClasses(ListableBeanFactory beans) {
    this.beans =
        beans instanceof ConfigurableApplicationContext context
            ? context.getBeanFactory()
            : (ConfigurableListableBeanFactory) beans;
  }

  /**
   * All beans, also those without a definition. A scoped bean is listed once, as its proxy. An
   * object that several beans lead to is listed once, by the shortest way.
   */
  Set<String> names() {
    Set<String> names = new LinkedHashSet<>(List.of(beans.getBeanDefinitionNames()));
    names.addAll(List.of(beans.getSingletonNames()));
    names.removeIf(ScopedProxyUtils::isScopedTarget);
    IdentityHashMap<Object, Way> shortest = new IdentityHashMap<>();
    for (String name : List.copyOf(names)) {
      Object bean = instance(name);
      int proxies = 0;
      for (Object target;
          bean != null && (target = AopProxyUtils.getSingletonTarget(bean)) != null;
          proxies++) {
        bean = target;
      }
      Way other = bean == null ? null : shortest.get(bean);
      if (other != null && other.proxies <= proxies) {
        names.remove(name);
      } else if (bean != null) {
        shortest.put(bean, new Way(name, proxies));
        if (other != null) {
          names.remove(other.name);
        }
      }
    }
    return names;
  }

  private record Way(String name, int proxies) {}

  /** Resolves placeholders and expressions, as Spring does in its own annotations. */
  public StringValueResolver placeholders() {
    return new EmbeddedValueResolver(beans);
  }

  /** The bean if it exists, or if its factory does; else null. */
  private @Nullable Object instance(String name) {
    Object bean = beans.containsSingleton(name) ? beans.getSingleton(name) : null;
    if (bean instanceof FactoryBean<?> factory) {
      return factory.isSingleton() && mayMakeTasks(factory) ? create(name) : null;
    }
    return bean;
  }

  /** The application may never use such a bean, so its failure does not stop the start. */
  private @Nullable Object create(String name) {
    try {
      return beans.getBean(name);
    } catch (BeansException e) {
      if (FAILURES.tryAcquire(name)) {
        log.warn(
            "Failed to create bean '{}'; if it has tasks, they are left out: {}",
            name,
            e.getMessage());
      }
      return null;
    }
  }

  /** The class of a bean, as far as it is known; null if not at all. */
  @Nullable Class<?> of(String name) {
    String scoped = ScopedProxyUtils.getTargetBeanName(name);
    if (beans.containsBeanDefinition(scoped)) {
      return of(scoped);
    }
    if (beans.containsBeanDefinition(name)
        && beans.getBeanDefinition(name).getAttribute(REVEALED) instanceof Class<?> revealed) {
      return revealed;
    }
    Object bean = instance(name);
    Class<?> type =
        bean == null ? beans.getType(name, false) : AopProxyUtils.ultimateTargetClass(bean);
    return type == null ? null : ClassUtils.getUserClass(type);
  }

  private static boolean mayMakeTasks(FactoryBean<?> factory) {
    String name = factory.getClass().getName();
    return !name.startsWith(SPRING)
        || name.startsWith(SPRING + "aop.")
        || name.startsWith(SPRING + "transaction.");
  }

  /** The type that a bean is declared with, which may have type arguments that its class lacks. */
  public ResolvableType declared(String name) {
    return beans.containsBeanDefinition(name)
        ? beans.getMergedBeanDefinition(name).getResolvableType()
        : ResolvableType.NONE;
  }

  /** Creates beans, so that their classes are known. Skips names that this process lacks. */
  public void reveal(Collection<String> names) {
    for (String name : names) {
      Object bean = beans.containsBeanDefinition(name) ? create(name) : null;
      if (bean != null) {
        Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
        beans.getBeanDefinition(name).setAttribute(REVEALED, ClassUtils.getUserClass(type));
      }
    }
  }

  /**
   * Reveals the lazy beans and prototypes that may hide tasks: a class of the application with
   * tasks fits the type that their {@code @Bean} method returns. Other beans stay lazy.
   */
  public void revealLazy() {
    Set<String> packages = new LinkedHashSet<>();
    Set<String> lazy = new LinkedHashSet<>();
    for (String name : beans.getBeanDefinitionNames()) {
      Method factory = beans.containsSingleton(name) ? null : ownFactoryMethod(name);
      if (factory != null) {
        lazy.add(name);
        packages.add(factory.getDeclaringClass().getPackageName());
      }
    }
    if (lazy.isEmpty()) {
      return;
    }
    if (AutoConfigurationPackages.has(beans)) {
      packages.addAll(AutoConfigurationPackages.get(beans));
    }
    packages.remove(""); // would scan the whole class path
    List<Class<?>> withTasks = scan(packages);
    lazy.removeIf(name -> {
      Class<?> declared = of(name);
      return declared == null
          || (StoredMethod.of(declared).isEmpty() // else the real class gives the tasks their names
              && withTasks.stream()
                  .noneMatch(type -> type != declared && declared.isAssignableFrom(type)));
    });
    reveal(lazy);
  }

  /**
   * Reveals the beans that show only an interface of tasks, which may be its implementation or a
   * stub.
   */
  public void revealApis() {
    reveal(
        names().stream()
            .filter(name -> {
              Class<?> type = of(name);
              return type != null && type.isAnnotationPresent(TaskApi.class);
            })
            .toList());
  }

  private @Nullable Method ownFactoryMethod(String name) {
    if (!(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)
        || ScopedProxyUtils.isScopedTarget(name)) {
      return null;
    }
    Method factory = definition.getResolvedFactoryMethod();
    return factory == null
            || Modifier.isFinal(factory.getReturnType().getModifiers())
            || factory.getDeclaringClass().getName().startsWith(SPRING)
        ? null
        : factory;
  }

  private List<Class<?>> scan(Set<String> packages) {
    var scanner =
        new ClassPathScanningCandidateComponentProvider(false) {
          @Override
          protected boolean isCandidateComponent(AnnotatedBeanDefinition definition) {
            return true; // also inner and abstract classes
          }
        };
    scanner.addIncludeFilter((reader, readers) ->
        ANNOTATIONS.stream().anyMatch(reader.getAnnotationMetadata()::hasAnnotatedMethods));
    return packages.stream()
        .flatMap(name -> scanner.findCandidateComponents(name).stream())
        .map(definition -> Objects.requireNonNull(definition.getBeanClassName()))
        .<Class<?>>map(name -> ClassUtils.resolveClassName(name, beans.getBeanClassLoader()))
        .toList();
  }
}
