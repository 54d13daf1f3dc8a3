package dev.warren.wire;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The queues that the worker of this application consumes, for an engine inside it that starts
 * first.
 */
@NullMarked
public record ConsumedQueues(List<String> names) {}
