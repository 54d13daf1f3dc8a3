package dev.warren.cli.command;

import dev.warren.cli.api.Api;
import dev.warren.cli.output.StatusLine;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Puts into words how far a group is, and why it waits while no part runs. Not thread-safe. */
final class GroupProgress {

  private final Api api;
  private final String id;
  private final StatusLine status;
  private @Nullable TaskProgress ofPart;

  GroupProgress(Api api, String id, StatusLine status) {
    this.api = api;
    this.id = id;
    this.status = status;
  }

  String describe(JsonNode group) {
    long failed = group.path("failed").asLong(0);
    String bar =
        StatusLine.bar(group.path("done").asLong(0), group.path("items").asLong(0))
            + (failed == 0 ? "" : ", " + failed + " failed");
    if (group.at("/parts/STARTED").asLong(0) > 0) {
      ofPart = null;
      return bar;
    }
    if (ofPart == null) {
      JsonNode part =
          api.getOrMissing("tasks?state=QUEUED,SCHEDULED,RETRYING&limit=1&group=" + Api.encoded(id))
              .at("/tasks/0/id");
      if (part.isMissingNode()) {
        return bar;
      }
      ofPart = new TaskProgress(api, part.asString(), status);
    }
    return bar + "  " + ofPart.whyItWaits(group.path("task").asString(""));
  }
}
