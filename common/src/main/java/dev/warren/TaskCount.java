package dev.warren;

/**
 * How many tasks match a query.
 *
 * @param exact false if there may be more: counting ends after 10,000 tasks, or after 2 s
 */
public record TaskCount(long value, boolean exact) {}
