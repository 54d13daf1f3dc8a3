package dev.warren.engine.accept;

import dev.warren.engine.request.FieldErrors;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.codec.Secrets;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A call that an operator has edited in a view, which shows {@code [secret]} for each secret. */
public final class EditedCall {

  private static final List<String> MEMBERS = List.of(SecretPlaces.ARGS, SecretPlaces.KWARGS);

  private EditedCall() {}

  /** Returns whether the arguments of a call have {@code [secret]}. */
  public static boolean hasHidden(JsonNode call) {
    return MEMBERS.stream().anyMatch(member -> isHiddenIn(call.path(member)));
  }

  private static boolean isHiddenIn(JsonNode value) {
    return Secrets.HIDDEN.equals(value.stringValue(null))
        || value.valueStream().anyMatch(EditedCall::isHiddenIn);
  }

  /**
   * Returns a call with the earlier secrets in the places that still have {@code [secret]}.
   *
   * @param earlier the call that was shown, with marks around its secrets
   * @throws dev.warren.wire.RefusalException if {@code [secret]} has moved, or the call is of
   *     another task, which might show the secret
   */
  public static ObjectNode withSecrets(ObjectNode edited, JsonNode earlier) {
    if (Secrets.isIdentical(Secrets.hide(earlier), earlier)) {
      return edited;
    }
    ObjectNode call = edited.objectNode().setAll(edited);
    FieldErrors errors = new FieldErrors();
    for (String member : MEMBERS) {
      if (call.has(member)) {
        if (call.path("task").equals(earlier.path("task"))) {
          call.set(member, Secrets.restore(call.get(member), earlier.path(member)));
        }
        if (isHiddenIn(call.get(member))) {
          errors.add(
              "/" + member,
              "has [secret] for another task, in another place, or in a list of another length; give the value itself");
        }
      }
    }
    errors.raise();
    return call;
  }
}
