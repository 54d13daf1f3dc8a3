package dev.warren.producer.runtime;

import dev.warren.engine.api.DeadLettersApi;
import dev.warren.engine.api.OverviewApi;
import dev.warren.engine.api.WhyApi;
import dev.warren.engine.api.WorkersApi;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Adds the parts of the engine's API that only REST asks for. An engine alone starts none of them.
 */
@Configuration(proxyBeanMethods = false)
@Import({DeadLettersApi.class, OverviewApi.class, WhyApi.class, WorkersApi.class})
class ApiConfigurationForRest {}
