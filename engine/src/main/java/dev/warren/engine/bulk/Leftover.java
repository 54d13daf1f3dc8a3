package dev.warren.engine.bulk;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** What an erasure could not remove. An operation counts these among what it has skipped. */
public enum Leftover {
  UNFINISHED(
      "tasks that have not finished, or whose relatives or group have not. Cancel them, wait for their undo, and erase again"),
  UNSEARCHABLE(
      "tasks that might match, because no search sees their secret, encrypted or large arguments. Search by a label or a key instead"),
  BROKER_UNAVAILABLE(
      "tasks whose dead letters could not be read, because the broker is unavailable or another call reads them. Erase again"),
  PARENT(
      "parents that do not match, and whose steps may have data of an erased child. Erase them by their own search"),
  IN_QUEUE(
      "cancelled or expired tasks whose messages may still be in a queue. A worker drops them unrun; or purge the queue"),
  DEAD_LETTER(
      "dead letters of other tasks that mention a value of the search. Look at them, and drop them"),
  DEAD_LETTERS_UNREAD(
      "queues whose dead letters are busy, too many to read them all, or in the memory of other instances. Look at them"),
  BLOB(
      "blobs that belong to another task, or to none. Workers delete them after warren.payloads.blobs.keep, once no task needs them"),
  WORKERS(
      "tasks warren.erase, which delete blobs and results of once, and have not succeeded yet. Start a worker for their queues, or retry them"),
  SCHEDULE("schedules that mention a value of the search. Change or delete them"),
  KEY_LIMIT("numbers of their own that a key of the search has under a limit. Delete them");

  private static final String OUT_OF_REACH =
      "No erasure reaches your application's own tables and its outbox, direct tasks and replies on the broker, log files, traces and backups. Nor does it search the values, logs and encrypted or large exceptions of other tasks.";

  private final String words;

  Leftover(String words) {
    this.words = words;
  }

  /** Its name in an operation. */
  public String reason() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Says what an erasure has left, why, and what to do. */
  public static List<String> report(Map<String, Long> skipped) {
    return Stream.concat(
            Stream.of(values())
                .filter(one -> skipped.containsKey(one.reason()))
                .map(one -> "%d left: %s.".formatted(skipped.get(one.reason()), one.words)),
            Stream.of(OUT_OF_REACH))
        .toList();
  }
}
