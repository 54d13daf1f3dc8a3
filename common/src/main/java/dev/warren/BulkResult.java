package dev.warren;

import java.util.Map;

/**
 * What an operation on all tasks of a query has done.
 *
 * @param changed how many tasks it has changed
 * @param skipped how many it has left as they were, by the reasons of the REST API
 */
public record BulkResult(long changed, Map<String, Long> skipped) {
  /** Copies the map. */
  public BulkResult {
    skipped = Map.copyOf(skipped);
  }
}
