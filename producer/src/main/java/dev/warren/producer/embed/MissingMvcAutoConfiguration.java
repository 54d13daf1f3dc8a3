package dev.warren.producer.embed;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.autoconfigure.IdleWorker;
import dev.warren.engine.embed.EmbeddedEngine;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;

/** Stops an application that has the console's starter, but could never serve the console. */
@AutoConfiguration(afterName = EmbeddedEngine.CONFIGURATION)
@ConditionalOnMissingClass("org.springframework.web.servlet.DispatcherServlet")
@ConditionalOnBean(EmbeddedEngine.class)
@ConditionalOnBooleanProperty(name = "warren.console.enabled", matchIfMissing = true)
public class MissingMvcAutoConfiguration {
  MissingMvcAutoConfiguration(BeanFactory beans) {
    IdleWorker.tolerate(
        beans,
        "console",
        new ConfigurationException(
            "the console needs Spring MVC: add spring-boot-starter-webmvc, or set"
                + " warren.console.enabled=false",
            null));
  }
}
