package dev.warren.engine.load;

import java.time.Instant;

/**
 * Where an unfinished task waits.
 *
 * @param isPublished whether the broker has it; else it is in the outbox
 * @param since when it was published or last heard of; or when the outbox has it next
 * @param ahead tasks of its queue that are in the outbox before it; at most 10,000
 * @param behind waiting tasks of its queue that were published after it; at most 10,000
 */
public record TaskPlace(boolean isPublished, Instant since, long ahead, long behind) {}
