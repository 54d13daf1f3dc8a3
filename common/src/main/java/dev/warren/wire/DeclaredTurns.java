package dev.warren.wire;

import java.util.Map;
import java.util.function.Supplier;

/**
 * The keys and limits that the tasks of this application declare, for an engine inside it.
 *
 * @param rules by the names of their tasks; complete once the application has started
 */
public record DeclaredTurns(Supplier<Map<String, TurnRule>> rules) {}
