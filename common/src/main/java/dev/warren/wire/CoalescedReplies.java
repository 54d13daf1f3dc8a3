package dev.warren.wire;

import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.WireMessage;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Several replies to one Warren client in one message. Each reply is a line with its correlation
 * id, a space and its body. The client reads each reply separately, with its own limits, so an
 * unreadable reply does not affect the others.
 *
 * <p>Only for clients that announce support ({@link TaskMessage#bundledReplies}). Celery clients
 * never do. A client's requests to an engine share a message in the same way, with the {@code
 * reply_to} of the first.
 */
public final class CoalescedReplies {

  private static final String CONTENT_TYPE = "application/x-warren-replies";

  private CoalescedReplies() {}

  /** Returns whether a reply can be part of a bundle. */
  public static boolean canHold(WireMessage reply) {
    String id = reply.correlationId();
    if (id == null || !reply.headers().isEmpty() || !Json.isName(id) || id.indexOf(' ') >= 0) {
      return false;
    }
    for (byte one : reply.body()) {
      if (one == '\n') {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns one or more replies as a message.
   *
   * @param replies each must satisfy {@link #canHold}
   */
  public static WireMessage of(List<WireMessage> replies) {
    ByteArrayOutputStream body = new ByteArrayOutputStream(512 * replies.size());
    for (WireMessage reply : replies) {
      body.writeBytes((reply.correlationId() + " ").getBytes(StandardCharsets.UTF_8));
      body.writeBytes(reply.body());
      body.write('\n');
    }
    return new WireMessage(
        CONTENT_TYPE, null, null, replies.get(0).replyTo(), Map.of(), body.toByteArray());
  }

  /** Returns whether a message is a bundle of replies. */
  public static boolean is(WireMessage message) {
    return CONTENT_TYPE.equals(message.contentType());
  }

  /** Returns the parts of a bundle, or any other message as its only part. */
  public static List<WireMessage> parts(WireMessage message) {
    return is(message) ? read(message) : List.of(message);
  }

  /** Returns the replies in a bundle, each as a separate message. */
  public static List<WireMessage> read(WireMessage message) {
    List<WireMessage> replies = new ArrayList<>();
    byte[] body = message.body();
    int start = 0;
    for (int i = 0; i < body.length; i++) {
      if (body[i] == '\n') {
        replies.add(line(body, start, i));
        start = i + 1;
      }
    }
    if (start < body.length) {
      replies.add(line(body, start, body.length));
    }
    return replies;
  }

  private static WireMessage line(byte[] body, int from, int to) {
    int space = from;
    while (space < to && body[space] != ' ') {
      space++;
    }
    String id = new String(body, from, space - from, StandardCharsets.UTF_8);
    byte[] reply = Arrays.copyOfRange(body, Math.min(space + 1, to), to);
    return new WireMessage(Json.CONTENT_TYPE, "utf-8", id, null, Map.of(), reply);
  }
}
