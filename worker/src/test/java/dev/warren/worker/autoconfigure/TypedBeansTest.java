package dev.warren.worker.autoconfigure;

import static dev.warren.worker.outcome.Outcomes.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.TaskApi;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.concurrent.Threads;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Task;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import tools.jackson.databind.json.JsonMapper;

class TypedBeansTest {

  public record Letter(String to) {}

  public interface Sender<T> {
    String send(T what);
  }

  @TaskApi(queue = "mail")
  public interface Mails extends Sender<Letter> {}

  public abstract static class BaseMails implements Mails {
    @Override
    public String send(Letter what) {
      return "to " + what.to();
    }
  }

  public static class MailTasks extends BaseMails {}

  @TaskApi
  public interface Overloads {
    void send(int id);

    void send(String name);
  }

  public static class Overloaded implements Overloads {
    @Override
    public void send(int id) {}

    @Override
    public void send(String name) {}
  }

  public static class Logins {
    @Task("login")
    public boolean login() {
      boolean wasSignedIn = SecurityContextHolder.getContext().getAuthentication() != null;
      SecurityContextHolder.getContext()
          .setAuthentication(new TestingAuthenticationToken("ann", ""));
      return wasSignedIn;
    }
  }

  private final JsonMapper mapper = new WireFormat(10_000).mapper();
  private final TaskRegistry registry = new TaskRegistry(new WireFormat(1 << 20));

  @AutoClose
  private final AnnotationConfigApplicationContext beans = new AnnotationConfigApplicationContext();

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService timer = Threads.scheduler("test");

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theInterfaceIsFoundThroughASuperclassAndEitherKindOfProxy(boolean isSubclass) {
    ProxyFactory proxy = new ProxyFactory(new MailTasks());
    proxy.setProxyTargetClass(isSubclass);
    proxy.addAdvice((MethodInterceptor) call -> "advised " + call.proceed());
    beans.registerBean("mails", Mails.class, () -> (Mails) proxy.getProxy());
    start();

    assertThat(run("Mails.send", Map.of("to", "Ann"))).isEqualTo("advised to Ann");
    assertThat(registry.parametersOf("Mails.send").get(0).name()).isEqualTo("what");
  }

  @Test
  void aWorkerConsumesTheQueuesOfItsInterfacesUnlessItsSettingsNameOne() {
    beans.register(MailTasks.class, Logins.class);
    start();
    WorkerProperties own = WorkerProperties.defaults().withQueue("own");

    assertThat(TaskBeans.withQueues(WorkerProperties.defaults(), beans, "tasks").queues())
        .containsExactly("mail", "tasks");
    assertThat(TaskBeans.withQueues(own, beans, "tasks")).isEqualTo(own);
  }

  @Test
  void overloadsWithOneNameStopTheStart() {
    beans.register(Overloaded.class);

    assertThatThrownBy(this::start)
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll("Overloads.send", "@TaskName");
  }

  @Test
  void aTaskDoesNotFindThePrincipalThatTheOneBeforeHasLeft() {
    beans.register(Logins.class);
    start();

    assertThat(List.of(run("login"), run("login"))).containsExactly(false, false);
  }

  private void start() {
    beans.refresh();
    new TaskBeans(beans, registry).register();
  }

  private Object run(String task, Object... arguments) {
    List<Object> args = List.of(arguments).stream().<Object>map(mapper::valueToTree).toList();
    return result(
        new ThreadExecutor(registry, timer)
            .run(TaskMessage.of("id", task, args, Map.of()), () -> false, progress -> {}));
  }
}
