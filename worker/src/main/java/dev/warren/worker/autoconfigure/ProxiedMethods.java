package dev.warren.worker.autoconfigure;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.bean.StoredMethod;
import dev.warren.worker.execute.ReplacementAdvice;
import dev.warren.worker.reflect.BeanMethod;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.IntroductionAdvisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ClassUtils;

/**
 * Finds the way to call a method of a bean so that Spring's advice applies, and the call ends when
 * the method does. Where the bean's own proxy cannot do that, the worker calls through a second
 * proxy of the same object, which the application never sees.
 */
final class ProxiedMethods {
  private final Method method;
  private final Class<?> targetClass;
  private final boolean isStored;

  private ProxiedMethods(Method method, Class<?> targetClass) {
    this.method = method;
    this.targetClass = targetClass;
    this.isStored = StoredMethod.isMarked(method);
  }

  /**
   * Prepares the calls of a method.
   *
   * @param declared the type that the bean is declared with
   * @throws ConfigurationException that names the method, if there is no such way
   */
  static BeanMethod of(Object bean, Method method, Type declared) {
    Class<?> targetClass = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
    ProxiedMethods way = new ProxiedMethods(method, targetClass);
    if (!way.isStored
        && (!Modifier.isPublic(method.getModifiers())
            || Modifier.isStatic(method.getModifiers()))) {
      // No proxy takes part.
      return new BeanMethod(bean, method, method, targetClass, declared, false, null);
    }
    Object receiver = way.receiver(bean);
    Method invocable = way.invocable(receiver);
    if (invocable == null) {
      throw BeanMethod.refused(
          method,
          Proxy.isProxyClass(receiver.getClass())
              ? "its bean's proxy has only the methods of its interfaces; add it to one of them"
              : "it is final, so its bean's proxy cannot pass the call on; remove final");
    }
    return new BeanMethod(receiver, method, invocable, targetClass, declared, way.isStored, null);
  }

  @SuppressWarnings("ReferenceEquality") // the same bean, whatever its equals says
  private Object receiver(Object bean) {
    if (!(bean instanceof Advised proxy)) {
      return bean;
    }
    Object target = AopProxyUtils.getSingletonTarget(bean);
    Object inner = target == null ? null : receiver(target);
    List<Advisor> applying = Arrays.stream(proxy.getAdvisors()).filter(this::applies).toList();
    if (target == null && isAsync() && applying.stream().noneMatch(ProxiedMethods::isAsync)) {
      throw BeanMethod.refused(
          method, "it is @Async in a scoped bean, so its outcome would be lost; remove @Async");
    }
    if (target == null && isStored && applying.stream().noneMatch(ProxiedMethods::isStoring)) {
      throw BeanMethod.refused(
          method,
          "it is @Stored in a scoped bean, so each run would store it again; move it to a singleton");
    }
    boolean isFit =
        invocable(bean) != null
            && inner == target
            && applying.stream()
                .noneMatch(one -> handsOver(one) || mistakesForFailure(one) || yieldsToOnce(one));
    if (isFit) {
      return bean;
    }
    if (inner != null && applying.stream().allMatch(ProxiedMethods::handsOver)) {
      return inner;
    }
    return copy(bean, proxy, inner);
  }

  private Object copy(Object bean, Advised proxy, @Nullable Object target) {
    ProxyFactory copy = new ProxyFactory();
    copy.setTargetSource(
        target == null ? proxy.getTargetSource() : new SingletonTargetSource(target));
    copy.setInterfaces(proxy.getProxiedInterfaces());
    copy.setExposeProxy(proxy.isExposeProxy());
    boolean hasMethod = Proxy.isProxyClass(bean.getClass()) && invocable(bean) != null;
    copy.setProxyTargetClass(!hasMethod && !Modifier.isFinal(targetClass.getModifiers()));
    List<Advisor> advisors = new ArrayList<>();
    for (Advisor advisor : proxy.getAdvisors()) {
      if (yieldsToOnce(advisor)) {
        advisors.add(new DefaultPointcutAdvisor(except((MethodInterceptor) advisor.getAdvice())));
      } else if (mistakesForFailure(advisor) && applies(advisor)) {
        advisors.add(new DefaultPointcutAdvisor(only(ReplacementAdvice.OUTSIDE)));
        advisors.add(advisor);
        advisors.add(
            new DefaultPointcutAdvisor(
                only(
                    isRetry(advisor) ? ReplacementAdvice.INSIDE_RETRY : ReplacementAdvice.INSIDE)));
      } else if (!handsOver(advisor) || !applies(advisor)) {
        advisors.add(advisor);
      }
    }
    copy.addAdvisors(advisors);
    return copy.getProxy(targetClass.getClassLoader());
  }

  /** Limits advice to this method: a task may call others through its exposed proxy. */
  private MethodInterceptor only(MethodInterceptor advice) {
    return call -> isThis(call.getMethod()) ? advice.invoke(call) : call.proceed();
  }

  private MethodInterceptor except(MethodInterceptor advice) {
    return call -> isThis(call.getMethod()) ? call.proceed() : advice.invoke(call);
  }

  private boolean isThis(Method called) {
    return called.equals(method)
        || AopUtils.getMostSpecificMethod(called, targetClass).equals(method);
  }

  /** The method that reaches this one when it is called on an object; null if there is none. */
  private @Nullable Method invocable(Object receiver) {
    if (method.getDeclaringClass().isInstance(receiver)) {
      boolean isSubclass = receiver instanceof Advised || AopUtils.isCglibProxy(receiver);
      return isSubclass && Modifier.isFinal(method.getModifiers()) ? null : method;
    }
    return Arrays.stream(receiver.getClass().getInterfaces())
        .flatMap(type -> Arrays.stream(type.getMethods()))
        .filter(one -> one.getName().equals(method.getName()) && isThis(one))
        .findFirst()
        .orElse(null);
  }

  private boolean applies(Advisor advisor) {
    if (advisor.getAdvice() instanceof ExposeInvocationInterceptor
        || advisor instanceof IntroductionAdvisor) {
      return false; // these only serve other advice and other methods
    }
    return !(advisor instanceof PointcutAdvisor one)
        || (one.getPointcut().getClassFilter().matches(targetClass)
            && one.getPointcut().getMethodMatcher().matches(method, targetClass));
  }

  private boolean isAsync() {
    return AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(targetClass, Async.class);
  }

  private static boolean isAsync(Advisor advisor) {
    return advisor.getAdvice() instanceof AsyncExecutionInterceptor;
  }

  private static boolean isStoring(Advisor advisor) {
    return advisor.getAdvice() instanceof StoringAdvice;
  }

  /** Whether advice lets another thread or a worker make the call. */
  private static boolean handsOver(Advisor advisor) {
    return isAsync(advisor) || isStoring(advisor);
  }

  /** Spring wants REQUIRES_NEW on a listener. With once, the task's transaction is that new one. */
  private boolean yieldsToOnce(Advisor advisor) {
    Task rules = isStored ? AnnotatedElementUtils.findMergedAnnotation(method, Task.class) : null;
    return rules != null && rules.once() && advisor.getAdvice() instanceof TransactionInterceptor;
  }

  /** Whether advice would undo or repeat a call that ends with an exception on purpose. */
  private boolean mistakesForFailure(Advisor advisor) {
    return isRetry(advisor)
        || (List.of(method.getParameterTypes()).contains(TaskContext.class)
            && isFrom("org.springframework.transaction.", advisor));
  }

  private static boolean isRetry(Advisor advisor) {
    return isFrom("org.springframework.resilience.retry.", advisor)
        || isFrom("org.springframework.retry.", advisor);
  }

  private static boolean isFrom(String prefix, Advisor advisor) {
    for (Class<?> type = advisor.getAdvice().getClass();
        type != null;
        type = type.getSuperclass()) {
      if (type.getName().startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }
}
