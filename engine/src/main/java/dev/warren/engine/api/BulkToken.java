package dev.warren.engine.api;

import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.bulk.BulkOperation.Matches;
import dev.warren.engine.task.StoreIds;
import dev.warren.schedule.Hash;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/**
 * What a dry run has found. The caller sends it back to start the same action on the same tasks. It
 * grants nothing, so it needs no signature.
 *
 * @param operation the id of the operation that it starts, so that a repeated request starts no
 *     second one
 * @param order a hash of action and filter
 * @param asOf when the dry run was. The operation never touches tasks that are newer
 */
record BulkToken(UUID operation, long order, Instant asOf, Matches matches) {

  private static final Duration VALIDITY = Duration.ofMinutes(15);

  static BulkToken of(Action action, String filter, Instant asOf, Matches matches) {
    return new BulkToken(StoreIds.next(asOf.toEpochMilli()), hash(action, filter), asOf, matches);
  }

  /**
   * Reads a token.
   *
   * @throws RefusalException {@code token-mismatch} if it belongs to another action or filter,
   *     {@code token-expired} if it is too old
   */
  static BulkToken read(String text, Action action, String filter, Instant now) {
    BulkToken token = read(text);
    if (token.order != hash(action, filter)) {
      throw new RefusalException(
          Refusal.TOKEN_MISMATCH, "action and filter must be those of the dry run");
    }
    if (now.isAfter(token.expiresAt())) {
      throw new RefusalException(
          Refusal.TOKEN_EXPIRED,
          "a token is valid for %d minutes; repeat the dry run".formatted(VALIDITY.toMinutes()));
    }
    return token;
  }

  private static BulkToken read(String text) {
    try {
      BulkToken token = Cursor.read(text, BulkToken::of);
      if (token != null) {
        return token;
      }
    } catch (RefusalException e) {
      // refused below, with the name of the member
    }
    throw new RefusalException(Refusal.TOKEN_MISMATCH, "a token is what a dry run has answered");
  }

  private static BulkToken of(String[] values) {
    return new BulkToken(
        UUID.fromString(values[0]),
        Long.parseLong(values[1]),
        Instant.parse(values[2]),
        new Matches(Long.parseLong(values[3]), Boolean.parseBoolean(values[4])));
  }

  Instant expiresAt() {
    return asOf.plus(VALIDITY);
  }

  /** The token as callers have it. */
  String text() {
    return Cursor.of(operation, order, asOf, matches.value(), matches.exact());
  }

  private static long hash(Action action, String filter) {
    return Hash.of(action + "\n" + filter).number();
  }
}
