package dev.warren.wire.codec;

import dev.warren.PayloadCodec.Owner;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The name of a blob, which has all that decides when the blob may go.
 *
 * @param since when its age begins
 * @param storedTask the stored task that it was made for, or a {@link #newShareOwner}; null for a
 *     direct one
 */
public record BlobName(String text, Instant since, @Nullable UUID storedTask) {

  /** Each name has this beginning. */
  public static final String PREFIX = "warren-blob-";

  private static final String ID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";
  private static final Pattern IDS = Pattern.compile(ID);
  private static final Pattern NAMES =
      Pattern.compile(PREFIX + "([0-9]{1,12})-" + ID + "(?:-of-(" + ID + "))?");

  /**
   * Finds the Base64 of an envelope without layers, also in a secret's mark and in quoted JSON. The
   * reference of a shared value gets one, because it quotes an envelope.
   */
  private static final Pattern WRAPPED =
      Pattern.compile(
          Envelope.MARK
              + "\\\\*\":\\[],\\\\*\"data[\\\\\":{]++(?:"
              + Secrets.MARK
              + "[\\\\\":]++)?([A-Za-z0-9+/]+)");

  /** The end of the year 9999, as for a task's earliest start. */
  private static final long LATEST = 253_402_300_799L;

  /** The first half of the id of each shared value's owner: "shared" in ASCII. */
  private static final long SHARED = 0x7368_6172_6564_0000L;

  /**
   * Returns an owner for a shared value. No task has its id, so a store needs the blob while any
   * task mentions it.
   */
  public static UUID newShareOwner() {
    return new UUID(SHARED, UUID.randomUUID().getLeastSignificantBits());
  }

  public static boolean isShareOwner(@Nullable UUID owner) {
    return owner != null && owner.getMostSignificantBits() == SHARED;
  }

  /** Returns a new name. */
  public static BlobName next(Owner owner, Instant now) {
    String task = owner.taskId().toLowerCase(Locale.ROOT);
    boolean isStored = owner.isStored() && IDS.matcher(task).matches();
    Instant due = owner.due();
    long since = Math.min(LATEST, (due == null || due.isBefore(now) ? now : due).getEpochSecond());
    return new BlobName(
        PREFIX + since + "-" + UUID.randomUUID() + (isStored ? "-of-" + task : ""),
        Instant.ofEpochSecond(since),
        isStored ? UUID.fromString(task) : null);
  }

  /** Returns the name that a text is; null if it is none. */
  public static @Nullable BlobName parse(String text) {
    Matcher name = NAMES.matcher(text);
    return name.matches() ? of(name.group(), name.group(1), name.group(2)) : null;
  }

  /** Returns the names that occur anywhere in a text, also inside an envelope without layers. */
  public static List<BlobName> mentionedIn(String text) {
    return NAMES
        .matcher(text + " " + unwrapped(text))
        .results()
        .map(name -> of(name.group(), name.group(1), name.group(2)))
        .toList();
  }

  private static String unwrapped(String json) {
    return WRAPPED
        .matcher(json)
        .results()
        .map(match -> match.group(1))
        .filter(data -> data.length() % 4 != 1) // no Base64 has such a length
        .map(data -> new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8))
        .collect(Collectors.joining(" "));
  }

  private static BlobName of(String text, String since, @Nullable String task) {
    return new BlobName(
        text,
        Instant.ofEpochSecond(Long.parseLong(since)),
        task == null ? null : UUID.fromString(task));
  }
}
