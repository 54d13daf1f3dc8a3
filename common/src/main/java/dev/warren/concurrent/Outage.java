package dev.warren.concurrent;

/**
 * Marks an exception that says that a service is unavailable. A health check reports that, so a
 * periodic job logs no error for it. Its message has no data of tasks.
 */
public interface Outage {}
