package dev.warren.engine.history;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Creates what writes the audit. */
@Configuration(proxyBeanMethods = false)
class AuditConfiguration {

  @Bean(initMethod = "start", destroyMethod = "close")
  AuditWriter auditWriter(AuditTrail trail) {
    return new AuditWriter(trail::add);
  }
}
