package dev.warren.producer.group;

import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenSettings;
import dev.warren.engine.api.GroupsApi;
import dev.warren.engine.api.GroupsApi.GroupHeadBody;
import dev.warren.engine.group.GroupUpload;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.wire.RefusalException;
import dev.warren.wire.StrictJson;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the body of a posted group, and holds one item at a time:
 *
 * <pre>{@code
 * {"task": "text.word_count", "queue": "tasks", "star": false, "chunkSize": 100, "options": {}, "items": ["…", "…"]}
 * }</pre>
 *
 * <p>The other form has the same object without {@code items} in the first line, and an item in
 * each further line. Only {@code task} is required, and in the first form {@code items}, as the
 * last field. The limits of {@link StrictJson} apply to each value. Thread-safe.
 */
@Component
public final class GroupReader {

  private static final String ITEMS = "items";
  private static final Set<String> FIELDS =
      Stream.concat(RequestBinder.names(GroupHeadBody.class).stream(), Stream.of(ITEMS))
          .collect(Collectors.toUnmodifiableSet());

  /** The depth of an item in the body: an array in an object. */
  private static final int DEPTH_ABOVE = 2;

  private final GroupsApi groups;
  private final int maxMessageBytes;
  private final JsonFactory factory;

  GroupReader(GroupsApi groups, WarrenSettings settings) {
    this.groups = groups;
    this.maxMessageBytes = settings.maxMessageBytes();
    this.factory =
        JsonFactory.builder()
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxNestingDepth(StrictJson.MAX_DEPTH + DEPTH_ABOVE)
                    .maxNumberLength(StrictJson.MAX_DIGITS)
                    .maxStringLength(maxMessageBytes)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
  }

  /**
   * Reads a whole group. Blocks while it arrives.
   *
   * @param lines whether the body has a line for each item
   * @return the group with all its items, to be sealed or closed; it is closed already if this
   *     throws
   * @throws ProblemException that names the error, and how many items were read before
   */
  GroupUpload read(InputStream body, Charset charset, boolean lines) {
    try (Reading reading = new Reading(body, charset)) {
      return reading.guarded(lines ? reading::lines : reading::object);
    } catch (JacksonException e) { // of the first bytes
      throw ProblemException.of(StrictJson.malformed(e)).closingConnection();
    }
  }

  /** Reads one group. */
  private final class Reading implements AutoCloseable {

    private final JsonParser parser;
    private final StrictJson json;

    private boolean star;
    private @Nullable GroupUpload upload; // null before it is opened, and after it was returned

    Reading(InputStream body, Charset charset) {
      this.parser =
          StrictJson.isUnicode(charset)
              ? factory.createParser(ObjectReadContext.empty(), body)
              : factory.createParser(
                  ObjectReadContext.empty(), new InputStreamReader(body, charset.newDecoder()));
      this.json = StrictJson.over(parser, maxMessageBytes);
    }

    // --- {"task": …, "items": […]} ---------------------------------------------------------------

    GroupUpload object() {
      requireObject(parser.nextToken());
      ObjectNode fields = JsonNodeFactory.instance.objectNode();
      for (String name = parser.nextName(); name != null; name = parser.nextName()) {

        requireField(name);
        JsonToken value = parser.nextToken();
        if (name.equals(ITEMS)) {
          return items(begin(fields), value);
        }
        fields.set(name, json.next());
      }
      FieldErrors errors = new FieldErrors();
      groups.check(fields, errors);
      errors.add("/items", "is required");
      throw errors.problem();
    }

    private GroupUpload items(GroupUpload begun, JsonToken value) {
      if (value != JsonToken.START_ARRAY) {
        throw FieldErrors.invalid("/items", "must be an array");
      }
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        add(begun, json.next());
      }
      if (parser.nextName() != null) {
        throw FieldErrors.invalid("/items", "must be the last field: others follow it");
      }
      if (parser.nextToken() != null) {
        throw StrictJson.malformed("unexpected content after the value", json.here());
      }
      return begun;
    }

    // --- {"task": …} and an item a line ----------------------------------------------------------

    GroupUpload lines() {
      requireObject(parser.nextToken());
      ObjectNode fields = (ObjectNode) json.next();
      fields.propertyNames().forEach(this::requireField);
      if (fields.has(ITEMS)) {
        throw FieldErrors.invalid("/items", "are the lines that follow the first one, one in each");
      }
      int line = parser.currentTokenLocation().getLineNr();
      GroupUpload begun = begin(fields);
      while (parser.nextToken() != null) {
        int first = parser.currentTokenLocation().getLineNr();
        if (first == line) {
          throw StrictJson.malformed("two values in one line", json.here());
        }
        JsonNode item = json.next();
        line = parser.currentTokenLocation().getLineNr();
        if (line != first) {
          throw StrictJson.malformed("an item in more than one line", json.here());
        }
        add(begun, item);
      }
      return begun;
    }

    // --- either ----------------------------------------------------------------------------------

    private void requireObject(@Nullable JsonToken first) {
      if (first == null) {
        throw StrictJson.malformed("empty", parser.currentLocation());
      }
      if (first != JsonToken.START_OBJECT) {
        throw FieldErrors.invalid("", "must begin with an object");
      }
    }

    private void requireField(String name) {
      if (name.equals("kwargs") || name.equals("args")) {
        throw FieldErrors.invalid(
            "/" + name,
            "is not possible: a group calls its task with one item, or with 'star' with a list of"
                + " arguments; put what all calls share into each item");
      }
      FieldErrors errors = new FieldErrors();
      errors.requireKnown(JsonNodeFactory.instance.objectNode().putNull(name), "", FIELDS);
      errors.raise();
    }

    private GroupUpload begin(ObjectNode fields) {
      GroupUpload begun = groups.open(fields);
      star = fields.path("star").asBoolean(false);
      upload = begun;
      return begun;
    }

    private void add(GroupUpload begun, JsonNode item) {
      if (begun.items() >= GroupsApi.MAX_ITEMS) {
        throw new ProblemException(
                Problem.PAYLOAD_TOO_LARGE,
                "a group has at most %d items; send several groups".formatted(GroupsApi.MAX_ITEMS))
            .with("maxItems", GroupsApi.MAX_ITEMS);
      }
      if (star && !item.isArray()) {
        throw FieldErrors.invalid(
            "/items/" + begun.items(), "must be an array of arguments, because 'star' is true");
      }
      try {
        begun.add(item);
      } catch (EncodingException e) {
        throw new ProblemException(Problem.PAYLOAD_TOO_LARGE, String.valueOf(e.getMessage()))
            .with("maxBytes", maxMessageBytes);
      }
    }

    // --- what goes wrong -------------------------------------------------------------------------

    GroupUpload guarded(Supplier<GroupUpload> read) {
      try {
        GroupUpload whole = read.get();
        upload = null;
        return whole;
      } catch (ProblemException e) {
        throw located(e);
      } catch (RefusalException e) {
        throw located(e);
      } catch (StreamConstraintsException e) {
        throw located(
            json.isTooLong()
                ? json.tooLong(parser.currentLocation())
                : StrictJson.limits(parser.currentLocation()));
      } catch (JacksonException e) {
        throw located(StrictJson.malformed(e));
      }
    }

    private ProblemException located(RefusalException refused) {
      return located(ProblemException.of(refused));
    }

    private ProblemException located(ProblemException problem) {
      GroupUpload begun = upload;
      return (begun == null ? problem : problem.with("itemsRead", begun.items()))
          .closingConnection();
    }

    @Override
    public void close() {
      GroupUpload begun = upload;
      if (begun != null) {
        begun.close();
      }
      parser.close();
    }
  }
}
