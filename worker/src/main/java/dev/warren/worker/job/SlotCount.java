package dev.warren.worker.job;

/**
 * The numbers of a worker's slots.
 *
 * @param all the configured slots
 * @param usable the slots that take tasks; the others have no channel, because the broker allows
 *     too few per connection ({@code channel_max})
 */
public record SlotCount(int all, int usable) {

  /** The number of slots that take no tasks. */
  public int withoutChannel() {
    return all - usable;
  }
}
