package dev.warren.producer.group;

import dev.warren.engine.GroupProperties;
import dev.warren.engine.api.GroupsApi.GroupHeadBody;
import dev.warren.engine.group.GroupUpload;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.TaskGroup;
import dev.warren.producer.web.BasePath;
import dev.warren.producer.web.IdempotencyKey;
import dev.warren.producer.web.LimitedBody;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.RequestBody;
import dev.warren.producer.web.SubmitsWork;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Accepts groups. A call holds its thread while its body arrives, so the number of concurrent calls
 * is limited. Memory does not grow with the body.
 */
@RestController
final class GroupSubmitController {

  private static final byte[] NOTHING = {};

  private final GroupReader reader;

  private final GroupProperties properties;
  private final Semaphore uploads;
  private final LimitedBody.Limit limit;

  GroupSubmitController(GroupReader reader, GroupProperties properties) {
    this.reader = reader;

    this.properties = properties;
    this.limit =
        new LimitedBody.Limit(
            properties.maxGroupBytes().toBytes(),
            "(warren.producer.max-group-bytes); send smaller groups, or raise it");
    this.uploads = new Semaphore(properties.maxGroupUploads());
  }

  /** How many more groups may be posted now. */
  int free() {
    return uploads.availablePermits();
  }

  /** Accepts a group: 202 once all of it is stored. No item runs before. */
  @PostMapping(
      path = GroupController.PATH,
      consumes = {MediaType.APPLICATION_JSON_VALUE, MediaType.APPLICATION_NDJSON_VALUE},
      produces = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Submit a group: one task for many items")
  @io.swagger.v3.oas.annotations.parameters.RequestBody(
      required = true,
      content = {
        @Content(
            mediaType = MediaType.APPLICATION_JSON_VALUE,
            schema = @Schema(implementation = GroupHeadBody.WithItems.class)),
        @Content(
            mediaType = MediaType.APPLICATION_NDJSON_VALUE,
            schema = @Schema(implementation = GroupHeadBody.class))
      })
  @SubmitsWork
  ResponseEntity<GroupView> submit(HttpServletRequest request) throws IOException {
    IdempotencyKey key = IdempotencyKey.of(request);
    Charset declared = RequestBody.requirePlain(request);
    limit.require(request.getContentLengthLong());
    if (!uploads.tryAcquire()) {
      throw new ProblemException(
              Problem.OVERLOADED,
              "%d groups are being posted, which is the limit (warren.producer.max-group-uploads)"
                  .formatted(properties.maxGroupUploads()))
          .closingConnection();
    }
    try {
      return accepted(BasePath.of(request), take(request, declared, key));
    } finally {
      uploads.release();
    }
  }

  private GroupUpload.Taken take(
      HttpServletRequest request, Charset declared, @Nullable IdempotencyKey key)
      throws IOException {
    MessageDigest digest = IdempotencyKey.digest(request);
    InputStream body =
        new DigestInputStream(
            new LimitedBody(request.getInputStream(), limit, System::nanoTime), digest);
    try (GroupUpload upload = reader.read(body, declared, isLines(request))) {
      Idempotency idempotency = key == null ? null : key.of(digest, NOTHING);
      return upload.seal(idempotency);
    }
  }

  private static boolean isLines(HttpServletRequest request) {
    return MediaType.APPLICATION_NDJSON.isCompatibleWith(
        MediaType.parseMediaType(request.getContentType()));
  }

  private static ResponseEntity<GroupView> accepted(String context, GroupUpload.Taken taken) {
    ResponseEntity.BodyBuilder answer = accepted(context, taken.group(), taken.repeated());
    if (taken.follower() != null) {
      answer.header(
          "Link", "<%s/api/v1/tasks/%s>; rel=\"related\"".formatted(context, taken.follower()));
    }
    return answer.body(GroupView.of(taken.group()));
  }

  static ResponseEntity.BodyBuilder accepted(String context, TaskGroup group, boolean isRepeated) {
    return IdempotencyKey.accepted(context + GroupController.PATH + "/" + group.id(), isRepeated);
  }
}
