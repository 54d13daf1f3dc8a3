package dev.warren.producer;

import dev.warren.engine.Standalone;
import dev.warren.producer.security.NewApiKeyCommand;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.security.autoconfigure.UserDetailsServiceAutoConfiguration;

/** Starts the producer. */
@Standalone
@SpringBootApplication(
    proxyBeanMethods = false,
    scanBasePackages = {"dev.warren.engine", "dev.warren.producer"},
    // Without this, Spring Boot creates a user and prints a password.
    exclude = UserDetailsServiceAutoConfiguration.class)
public class ProducerApplication {

  /** Starts the producer; with {@code --new-api-key}, creates a key instead. */
  public static void main(String[] args) {
    if (NewApiKeyCommand.isMeant(args)) {
      NewApiKeyCommand.run(System.out);
      return;
    }
    SpringApplication.run(ProducerApplication.class, args);
  }
}
