package dev.warren.engine;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * How an engine starts on a restored store (also {@code warren.producer.*}).
 *
 * @param holdForReview whether the engine pauses all queues when it starts, so that no unfinished
 *     task runs before an operator resumes its queue. Set it for the first start after a restored
 *     backup. Default: false
 */
@ConfigurationProperties("warren.producer")
public record ReviewProperties(Boolean holdForReview) {

  /** Fills in what was left out. */
  public ReviewProperties(@Nullable Boolean holdForReview) {
    this.holdForReview = holdForReview != null && holdForReview;
  }
}
