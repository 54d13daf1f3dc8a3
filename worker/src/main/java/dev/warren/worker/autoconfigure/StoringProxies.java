package dev.warren.worker.autoconfigure;

import dev.warren.StoredTasks;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.autoconfigure.EmbeddedSettings;
import dev.warren.autoconfigure.TransactionOutbox;
import dev.warren.wire.WireFormat;
import dev.warren.worker.bean.AnnotatedMethods;
import dev.warren.worker.bean.BeanClasses;
import dev.warren.worker.bean.StoredMethod;
import dev.warren.worker.declare.DeclaredTask;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Puts a {@link StoringAdvice} in front of each stored method, and checks them all at the start. It
 * has no order, so it comes after Spring's own post-processors, and its advice is the outermost.
 */
final class StoringProxies
    implements SmartInstantiationAwareBeanPostProcessor,
        BeanFactoryPostProcessor,
        SmartInitializingSingleton {

  private final ConfigurableListableBeanFactory beans;
  private final Environment environment;
  private final Supplier<StoredTasks> tasks;
  private final Supplier<JsonMapper> json;

  private final Map<Class<?>, List<StoringAdvice>> byClass = new ConcurrentHashMap<>();
  private final Map<String, List<StoringAdvice>> byBean = new ConcurrentSkipListMap<>();
  private final Set<String> advisedEarly = ConcurrentHashMap.newKeySet();

  /** The classes of beans that Spring has initialized, and not shown to this post-processor. */
  private final Map<String, Class<?>> missed = new ConcurrentHashMap<>();

  StoringProxies(ConfigurableListableBeanFactory beans, Environment environment) {
    this.beans = beans;
    this.environment = environment;
    this.tasks = SingletonSupplier.of(() -> beans.getBean(StoredTasks.class))::obtain;
    this.json = SingletonSupplier.of(() -> beans.getBean(WireFormat.class).mapper())::obtain;
  }

  private List<StoringAdvice> adviceOf(Class<?> type) {
    try {
      return AnnotatedMethods.isSprings(type)
          ? List.of()
          : byClass.computeIfAbsent(type, this::create);
    } catch (ConfigurationException e) {
      throw withOtherFaults(e);
    }
  }

  private List<StoringAdvice> create(Class<?> type) {
    List<StoredMethod> methods = StoredMethod.of(type);
    Map<Method, DeclaredTask> declared =
        methods.isEmpty() ? Map.of() : TaskBeans.of(type, new BeanClasses(beans).placeholders());
    return methods.stream()
        .map(stored ->
            new StoringAdvice(stored, Objects.requireNonNull(declared.get(stored.method())), tasks))
        .toList();
  }

  /** Notes beans from the outset: Spring creates some before it registers this post-processor. */
  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
    factory.addBeanPostProcessor(
        new BeanPostProcessor() {
          @Override
          public Object postProcessBeforeInitialization(Object bean, String name) {
            missed.put(name, ClassUtils.getUserClass(bean));
            return bean;
          }
        });
  }

  /** In a cycle, Spring creates its proxies here, and keeps them only if none is added later. */
  @Override
  public Object getEarlyBeanReference(Object bean, String name) {
    advisedEarly.add(name);
    return advise(bean, name);
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    missed.remove(name);
    return advisedEarly.remove(name) && byBean.containsKey(name) ? bean : advise(bean, name);
  }

  private Object advise(Object bean, String name) {
    if (bean instanceof AopInfrastructureBean) {
      return bean; // such as the proxy of a scoped bean, whose target comes here too
    }
    Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
    List<StoringAdvice> all = adviceOf(type);
    if (all.isEmpty()) {
      return bean;
    }
    byBean.put(name, all);
    if (bean instanceof Advised proxy && !proxy.isFrozen()) {
      all.forEach(advice -> proxy.addAdvisor(0, advisor(advice)));
      return bean;
    }
    if (Modifier.isFinal(type.getModifiers()) && !AopUtils.isJdkDynamicProxy(bean)) {
      throw all.get(0)
          .method()
          .refused("its class is final, so it can have no proxy; remove final");
    }
    ProxyFactory proxy = new ProxyFactory(bean);
    proxy.setProxyTargetClass(!AopUtils.isJdkDynamicProxy(bean));
    all.forEach(advice -> proxy.addAdvisor(advisor(advice)));
    return proxy.getProxy(type.getClassLoader());
  }

  /** One for each method, so that the worker can leave it out for that method alone. */
  private static Advisor advisor(StoringAdvice advice) {
    StoredMethod stored = advice.method();
    return new StaticMethodMatcherPointcutAdvisor(advice) {
      private static final long serialVersionUID = 1L;

      @Override
      public boolean matches(Method method, Class<?> targetClass) {
        return AopUtils.getMostSpecificMethod(method, stored.owner()).equals(stored.method());
      }
    };
  }

  /** Also in an application without a worker: it must not store what no worker can run. */
  @Override
  public void afterSingletonsInstantiated() {
    if (EmbeddedSettings.isChild(environment)) {
      return; // its worker has checked
    }
    missed.forEach(this::requireNoStoredMethod);
    for (String name : beans.getBeanDefinitionNames()) {
      Class<?> lazy = beans.containsSingleton(name) ? null : beans.getType(name, false);
      if (lazy != null) {
        byBean.putIfAbsent(name, adviceOf(ClassUtils.getUserClass(lazy)));
      }
    }
    Map<String, String> owners = new HashMap<>();
    try {
      byBean.forEach((bean, all) -> all.forEach(advice -> check(bean, advice, owners)));
    } catch (ConfigurationException e) {
      throw withOtherFaults(e);
    }
  }

  private void requireNoStoredMethod(String bean, Class<?> type) {
    if (beans.containsSingleton(bean) && !adviceOf(type).isEmpty()) {
      throw adviceOf(type)
          .get(0)
          .method()
          .refused(
              "bean '%s' gets no proxy, because a post-processor needs it; inject it there with @Lazy"
                  .formatted(bean));
    }
  }

  private void check(String bean, StoringAdvice advice, Map<String, String> owners) {
    StoredMethod stored = advice.method();
    for (String name : advice.names()) {
      String other = owners.put(name, "%s of bean '%s'".formatted(stored, bean));
      if (other != null) {
        throw stored.refused(
            "%s is named '%s' too; give one of them another name, as in @Stored(\"name\")"
                .formatted(other, name));
      }
    }
    stored.requireJson(json.get());
    SelfCalls.requireNone(stored);
    LocalScheduling.requireAlone(stored, beans);
    SecuredMethods.requirePrincipal(beans, stored.owner(), stored.method());
    if (stored.transactionalListener() != null
        && beans.getBeanNamesForType(TransactionOutbox.class, true, false).length == 0) {
      throw stored.refused(
          "its events need an outbox; add the dependency dev.warren:warren-jdbc-spring-boot-starter,"
              + " and configure a data source");
    }
  }

  /** Adds the faults of all other stored methods, so that one start shows them all. */
  private ConfigurationException withOtherFaults(ConfigurationException first) {
    Set<String> faults = new LinkedHashSet<>(List.of(String.valueOf(first.getMessage())));
    for (String name : beans.getBeanDefinitionNames()) {
      Class<?> type = beans.getType(name, false);
      if (type == null || AnnotatedMethods.isSprings(type)) {
        continue;
      }
      for (StoredMethod stored : StoredMethod.of(ClassUtils.getUserClass(type))) {
        try {
          stored.requireSignature();
          SelfCalls.requireNone(stored);
          stored.requireJson(json.get());
        } catch (ConfigurationException e) {
          faults.add(String.valueOf(e.getMessage()));
        } catch (BeansException e) { // the mapper cannot be created yet
          first.addSuppressed(e);
        }
      }
    }
    return faults.size() == 1 ? first : new ConfigurationException(String.join("\n", faults), null);
  }
}
