package dev.warren.test;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An attempt of a stored task, as the console shows it.
 *
 * @param number 1 is the first
 * @param error the type and the message of its failure, or null
 * @param log the texts of the lines that {@code warren.worker.capture-logs} has kept; empty without
 *     Spring
 */
public record AttemptStatus(int number, @Nullable String error, List<String> log) {}
