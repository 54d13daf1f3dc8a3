package com.example;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.TaskRef;
import dev.warren.WorkerPool;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** A client with the starter and nothing else. It prints what the worker answers. */
@SpringBootApplication
public class Client {

  /** A value that needs Jackson. */
  public record Loan(String title, LocalDate due) {}

  public static void main(String[] args) throws Exception {
    try (ConfigurableApplicationContext context = SpringApplication.run(Client.class, args)) {
      WorkerPool pool = context.getBean(WorkerPool.class);
      Loan loan = new Loan("Emma", LocalDate.of(2030, 1, 1));
      System.out.println("client on " + SpringBootVersion.getVersion());
      System.out.println("worker on " + call(pool, "outside.version", String.class));
      System.out.println("due on " + call(pool, "outside.renew", Loan.class, loan).due());
      long worker = call(pool, "outside.pid", Long.class);
      System.out.println("in a child: " + (call(pool, "outside.parent", Long.class) == worker));
      sendUnreadable(pool.queue().name());
      System.out.println("still there: " + (call(pool, "outside.pid", Long.class) == worker));
    }
  }

  private static <R> R call(WorkerPool pool, String task, Class<R> type, Object... args)
      throws Exception {
    return pool.applyAsync(TaskRef.of(task, type), args).get(Duration.ofMinutes(2));
  }

  /** Each version of the AMQP client fails in its own way on headers that are nested deep. */
  private static void sendUnreadable(String queue) throws Exception {
    Map<String, Object> headers = Map.of();
    for (int level = 0; level < 100; level++) {
      headers = Map.of("in", headers);
    }
    ConnectionFactory factory = new ConnectionFactory();
    factory.setUri(System.getenv("SPRING_RABBITMQ_ADDRESSES"));
    try (Connection connection = factory.newConnection()) {
      Channel channel = connection.createChannel();
      channel.confirmSelect();
      channel.basicPublish(
          "", queue, new BasicProperties.Builder().headers(headers).build(), new byte[0]);
      channel.waitForConfirmsOrDie(60_000);
    }
  }
}
