package dev.warren.it.spring;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** A web application with engine and console, and without Spring Security. */
@EnableAutoConfiguration
@RestController
class PlainApplication {
  private final HikariDataSource pool;

  PlainApplication(HikariDataSource pool) {
    this.pool = pool;
  }

  public static void main(String[] args) {
    SpringApplication.run(PlainApplication.class, args);
  }

  /** Takes a new account, as the client of a vault does. */
  @PostMapping("/account")
  void rotate(@RequestBody String user) {
    pool.getHikariConfigMXBean().setCredentials(Credentials.of(user, "second"));
  }
}
