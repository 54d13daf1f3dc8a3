package dev.warren.autoconfigure;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.annotation.RabbitListenerAnnotationBeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

class ListenerCheckTest {
  private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
  private final ListenerCheck check = new ListenerCheck(beans);

  static class Ear {
    @RabbitListener(queues = "own")
    void hear(String text) {}
  }

  @Test
  void aListenerStopsTheStartUnlessSomethingRunsIt() {
    beans.registerBeanDefinition("plain", new RootBeanDefinition(ListenerCheckTest.class));
    assertThatCode(check::afterSingletonsInstantiated).doesNotThrowAnyException();

    beans.registerBeanDefinition("ear", new RootBeanDefinition(Ear.class));
    assertThatThrownBy(check::afterSingletonsInstantiated)
        .hasMessageContainingAll("'ear'", "spring-boot-starter-rabbitmq");

    beans.registerBeanDefinition(
        "listeners", new RootBeanDefinition(RabbitListenerAnnotationBeanPostProcessor.class));
    assertThatCode(check::afterSingletonsInstantiated).doesNotThrowAnyException();
  }
}
