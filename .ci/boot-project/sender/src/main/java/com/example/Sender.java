package com.example;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** An application with its own RabbitTemplate. It prints the messages that the broker gets. */
@SpringBootApplication
public class Sender {

  public static void main(String[] args) {
    try (ConfigurableApplicationContext context = SpringApplication.run(Sender.class, args)) {
      RabbitTemplate template = context.getBean(RabbitTemplate.class);
      String queue = context.getBean(AmqpAdmin.class).declareQueue().getName();
      for (Object value : List.of("text", new byte[] {1, 2}, new ArrayList<>(List.of(7)))) {
        template.convertAndSend(queue, value);
        Message sent = null;
        while (sent == null) {
          sent = template.receive(queue);
        }
        System.out.printf(
            "sent: %s %s %s%n",
            sent.getMessageProperties().getContentType(),
            sent.getMessageProperties().getHeaders(),
            HexFormat.of().formatHex(sent.getBody()));
      }
    }
  }
}
