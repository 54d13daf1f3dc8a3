package dev.warren.engine.flow;

import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.worker.WorkerRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Assembles flow control. */
@Configuration(proxyBeanMethods = false)
@Import({Admission.class})
class AdmitConfiguration {

  /** A wrong limit in the settings stops the start. */
  @Bean
  Limits limits(
      LimitRows rows, WorkerRegistry workers, RequestBinder binder, Environment settings) {
    return new Limits(rows, workers, LimitSettings.read(settings, () -> binder));
  }
}
