package com.example;

import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.worker.Task;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.slf4j.MDC;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A web application with Actuator and traces, which is a worker and has a pool of processes. */
@SpringBootApplication
public class Monitored {

  /** The tasks of the pool's process. */
  public static class Squares {

    @Task("outside.square")
    public int square(int n) {
      return n * n;
    }
  }

  @Task("outside.traced")
  public boolean traced() {
    return MDC.get("traceId") != null;
  }

  @Task(value = "outside.once", once = true)
  public boolean once() {
    return TransactionSynchronizationManager.isActualTransactionActive();
  }

  public static void main(String[] args) throws Exception {
    try (ConfigurableApplicationContext context = SpringApplication.run(Monitored.class, args)) {
      Warren warren = context.getBean(Warren.class);
      System.out.println(
          "traced: " + warren.pool().apply(TaskRef.of("outside.traced", Boolean.class)));
      System.out.println(
          "once in a transaction: "
              + warren.pool().apply(TaskRef.of("outside.once", Boolean.class)));
      String port = context.getEnvironment().getRequiredProperty("local.server.port");
      for (String path :
          new String[] {"health/warren", "health/warrenSlots", "health/worker", "metrics"}) {
        URI uri = URI.create("http://127.0.0.1:" + port + "/actuator/" + path);
        HttpRequest request = HttpRequest.newBuilder(uri).build();
        String body = HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
        System.out.println(path + " " + body);
      }
      WorkerPool processes = warren.pool(1, Squares.class);
      System.out.println(
          "square: " + processes.apply(TaskRef.of("outside.square", Integer.class), 7));
    }
  }
}
