package com.example;

import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.worker.Task;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** A web application without Spring Security and Flyway that is worker, engine and console. */
@SpringBootApplication
public class Embedded {
  private static final TaskRef<Integer> DOUBLE = TaskRef.of("outside.double", Integer.class);

  @Task(value = "outside.double", once = true)
  public int twice(int n) {
    return 2 * n;
  }

  public static void main(String[] args) throws Exception {
    try (ConfigurableApplicationContext context = SpringApplication.run(Embedded.class, args)) {
      StoredTasks tasks = context.getBean(StoredTasks.class);
      TaskId<Integer> id =
          context
              .getBean(TransactionTemplate.class)
              .execute(open -> tasks.enqueue(DOUBLE.with(21)));
      System.out.println("stored result: " + tasks.result(id).get(Duration.ofSeconds(60)));
      System.out.println(
          "tables: "
              + context
                  .getBean(JdbcTemplate.class)
                  .queryForList(
                      "select table_name from information_schema.tables"
                          + " where table_schema <> 'INFORMATION_SCHEMA' order by 1",
                      String.class));
      String port = context.getEnvironment().getRequiredProperty("local.server.port");
      for (String path :
          new String[] {
            "/warren/api/v1/tasks/" + id, "/warren/ui/lib/lit-html.js", "/actuator/health", "/other"
          }) {
        HttpResponse<String> answer =
            HttpClient.newHttpClient()
                .send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
                    BodyHandlers.ofString());
        System.out.println(
            path + " " + answer.statusCode() + " " + answer.body().lines().findFirst().orElse(""));
      }
    }
  }
}
