package dev.warren.engine;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * How an engine starts on a restored store (also {@code warren.producer.*}).
 *
 * @param holdForReview whether the engine pauses all queues when it starts, so that no unfinished
 *     task runs before an operator resumes its queue. Unlike restored-at, it does so at each start.
 *     Default: false
 * @param restoredAt when the store was restored from a backup, such as 2026-01-31T12:00:00Z. The
 *     first start after that time pauses all queues for a review, and later starts do not. Default:
 *     none
 */
@ConfigurationProperties("warren.producer")
public record ReviewProperties(Boolean holdForReview, @Nullable Instant restoredAt) {

  /** Fills in what was left out. */
  public ReviewProperties(@Nullable Boolean holdForReview, @Nullable Instant restoredAt) {
    this.holdForReview = holdForReview != null && holdForReview;
    this.restoredAt = restoredAt;
  }
}
