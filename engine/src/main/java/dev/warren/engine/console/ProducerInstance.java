package dev.warren.engine.console;

import java.time.Instant;
import java.util.UUID;

/**
 * A producer process.
 *
 * @param version Warren's version; {@code dev} if it does not run from a packaged jar
 * @param startedAt by the database's clock
 */
public record ProducerInstance(UUID id, String version, String host, Instant startedAt) {}
