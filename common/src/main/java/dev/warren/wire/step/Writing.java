package dev.warren.wire.step;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a run has published and appended since its last such request. Values and chunks are JSON
 * texts.
 *
 * @param number rises with each request of a run, so that a late copy of an earlier one changes
 *     nothing
 */
public record Writing(int number, Map<String, String> values, List<Piece> pieces) {
  /** The largest value or chunk. A request or an answer ends where it would exceed this size. */
  public static final int MOST_BYTES = 128 * 1024;

  /** What a chunk counts beside its own bytes, in a message and in the store. */
  public static final int AROUND_A_CHUNK = 100;

  /**
   * Chunks of one stream that follow each other.
   *
   * @param origin stands for the code that has appended them, and is the same when that code runs
   *     again
   * @param from how many chunks of this try came before
   * @param replaces whether the run knows that the first chunk differs from the stored one
   * @param isLast whether the try has succeeded, so that further chunks of earlier tries are void
   */
  public record Piece(
      String stream, UUID origin, int from, List<String> chunks, boolean replaces, boolean isLast) {
    /** Returns the first chunks. */
    public Piece head(int count) {
      return new Piece(stream, origin, from, chunks.subList(0, count), replaces, false);
    }

    /** Returns the chunks after the first ones. */
    public Piece tail(int count, boolean differs) {
      return new Piece(
          stream, origin, from + count, chunks.subList(count, chunks.size()), differs, isLast);
    }
  }

  /**
   * What the store has done.
   *
   * @param pieces how many it has taken. It stops at one whose places have other texts, because
   *     only the run can compare what is encrypted
   * @param earlier the first of those texts
   * @param refusal the bound that the request exceeds, or null
   */
  public record Receipt(int pieces, List<String> earlier, @Nullable String refusal) {}

  /** Returns what a value or a chunk takes of a message, where it is a string. */
  public static int bytesInMessage(String json) {
    return JsonMapper.shared().writeValueAsBytes(json).length + AROUND_A_CHUNK;
  }

  /**
   * Returns how many of the first texts fit into some bytes of a message; at least one, if there is
   * any.
   */
  public static int fitting(List<String> texts, long room) {
    int count = 0;
    for (long left = room; count < texts.size(); count++) {
      left -= bytesInMessage(texts.get(count));
      if (left < 0 && count > 0) {
        break;
      }
    }
    return count;
  }

  /** Returns the characters of its values and chunks. */
  public long size() {
    return Stream.concat(
            values.values().stream(), pieces.stream().flatMap(piece -> piece.chunks.stream()))
        .mapToLong(String::length)
        .sum();
  }
}
