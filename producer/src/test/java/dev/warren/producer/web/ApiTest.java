package dev.warren.producer.web;

import dev.warren.engine.MapTaskStore;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * A test of the API over real connections, of which only what is behind it is scripted; the
 * producer is started once for all of them.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest(
    webEnvironment = WebEnvironment.RANDOM_PORT,
    properties = {
      "management.server.port=0",
      "warren.producer.trust-localhost=true",
      "spring.rabbitmq.port=1", // nobody listens there: the real broker is away
      "spring.datasource.url=jdbc:h2:mem:api;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE",
      "warren.max-message-bytes=4096",
      "warren.queues.tasks.max-length=5",
      "warren.queues.fast.max-length=0",
      "warren.producer.max-waiters=3",
      "warren.producer.max-inflight-bytes=8KB",
      "warren.producer.heartbeat=100ms",
      "warren.producer.console.trace-url=https://traces/{traceId}",
    })
@Import(ScriptedDispatch.Configuration.class)
@Timeout(60)
@ExtendWith(ApiTest.Reset.class)
@Tag("slow")
public @interface ApiTest {

  /** Undoes what earlier tests have scripted, because classes run in any order. */
  final class Reset implements BeforeEachCallback {

    @Override
    public void beforeEach(ExtensionContext test) {
      ApplicationContext producer = SpringExtension.getApplicationContext(test);
      producer.getBean(ScriptedDispatch.class).reset();
      producer.getBean(MapTaskStore.class).reset();
    }
  }
}
