package dev.warren.engine.problem;

import dev.warren.engine.db.StoreHealth;
import dev.warren.engine.worker.WorkerTasks;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Assembles the list of problems. */
@Configuration(proxyBeanMethods = false)
@Import({
  ProblemMeters.class,
  SituationReader.class,
  StoredProblems.class,
  WorkerTasks.class,
  ProblemList.class
})
class ProblemConfiguration {

  /** The test kit has no classes of health. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  static class WithHealth {
    @Bean
    ProblemList.WriteCheck writeCheck(StoreHealth health) {
      return new ProblemList.WriteCheck(health::refusal);
    }
  }
}
