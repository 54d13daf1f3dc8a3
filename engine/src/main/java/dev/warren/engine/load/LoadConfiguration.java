package dev.warren.engine.load;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Measures the queues. */
@Configuration(proxyBeanMethods = false)
@Import({QueueLoads.Counters.class, QueueLoads.class, FlowMeters.class, LoadMeters.class})
class LoadConfiguration {}
