package dev.warren.worker.autoconfigure;

import dev.warren.StoredTasks;
import dev.warren.autoconfigure.ApplicationSettings;
import dev.warren.autoconfigure.EmbeddedSettings;
import dev.warren.autoconfigure.TransactionOutbox;
import dev.warren.wire.WireFormat;
import dev.warren.worker.execute.DeclaredTask;
import dev.warren.worker.execute.RoundTrip;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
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

  private static final Logger log = LoggerFactory.getLogger(StoringProxies.class);

  private final ConfigurableListableBeanFactory beans;
  private final Environment environment;
  private final Supplier<StoredTasks> tasks;
  private final Supplier<JsonMapper> json;
  private final Supplier<RoundTrip> roundTrip;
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
    this.roundTrip = SingletonSupplier.of(() -> new RoundTrip(json.get()))::obtain;
  }

  private List<StoringAdvice> adviceOf(Class<?> type) {
    return AnnotatedMethods.isSprings(type)
        ? List.of()
        : byClass.computeIfAbsent(type, this::create);
  }

  private List<StoringAdvice> create(Class<?> type) {
    List<StoredMethod> methods = StoredMethod.of(type);
    Map<Method, DeclaredTask> declared =
        methods.isEmpty() ? Map.of() : TaskBeans.of(type, new BeanClasses(beans).placeholders());
    return methods.stream()
        .map(
            stored ->
                new StoringAdvice(
                    stored,
                    Objects.requireNonNull(declared.get(stored.method())),
                    tasks,
                    json,
                    roundTrip))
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
    byBean.forEach((bean, all) -> all.forEach(advice -> check(bean, advice, owners)));
    byClass
        .values()
        .forEach(all -> SelfCalls.warn(all.stream().map(StoringAdvice::method).toList()));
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
    advice.requireJson();
    reportLosses(advice);
    LocalScheduling.requireAlone(stored, beans);
    if (stored.transactionalListener() != null
        && beans.getBeanNamesForType(TransactionOutbox.class, true, false).length == 0) {
      throw stored.refused(
          "its events need an outbox; add the dependency dev.warren:warren-jdbc-spring-boot-starter,"
              + " and configure a data source");
    }
  }

  private void reportLosses(StoringAdvice advice) {
    String losses = String.join("\n  ", advice.losses());
    if (losses.isEmpty()) {
      return;
    }
    if (ApplicationSettings.of(environment).strictValues()) {
      throw advice
          .method()
          .refused("warren.strict-values is true, and its values may change in JSON:\n  " + losses);
    }
    log.warn(
        "The values of {} may change in JSON. Set warren.strict-values=true to refuse that:\n  {}",
        advice.method(),
        losses);
  }
}
