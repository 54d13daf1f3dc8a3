package dev.warren.producer;

import dev.warren.engine.Standalone;
import dev.warren.producer.security.NewApiKeyCommand;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.security.autoconfigure.UserDetailsServiceAutoConfiguration;
import org.springframework.context.ApplicationEvent;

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
    SpringApplication application = new SpringApplication(ProducerApplication.class);
    application.addListeners(ProducerApplication::exitIfBroken);
    application.run(args);
  }

  /** A wrong setting of a database that was away at the start shows only when it is back. */
  private static void exitIfBroken(ApplicationEvent event) {
    if (event instanceof AvailabilityChangeEvent<?> change
        && change.getState() == LivenessState.BROKEN) {
      System.exit(1);
    }
  }
}
