package dev.warren.engine.task;

import dev.warren.schedule.Hash;
import dev.warren.wire.TaskError;
import dev.warren.wire.codec.ShortText;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What equal failures have in common, whichever task, value or release has caused them.
 *
 * @param id 16 hexadecimal digits: the beginning of the SHA-256 of the other fields
 * @param type the simple name of the exception
 * @param message the message with {@code ?} for each id, number, path and quoted text; at most 200
 *     characters
 * @param frames up to five methods of the application on the stack, as {@code class.method} or
 *     {@code file:function}, in the order of the trace. Empty if there is no trace
 */
public record ErrorFingerprint(String id, String type, String message, List<String> frames) {

  private static final int LONGEST_MESSAGE = 200;

  /** The rest of a message cannot matter: it is cut anyway. */
  private static final int LONGEST_READ = 2_000;

  private static final int MOST_FRAMES = 5;

  /** Each alternative is possessive, so that a hostile message costs no more than its length. */
  private static final Pattern VARIABLE =
      Pattern.compile(
          String.join(
              "|",
              "(?<!\\w)\\w++://\\S++", // URLs
              "\"[^\"]*+\"",
              "(?<!\\w)'[^']*+'(?!\\w)", // not the apostrophe of "can't"
              "(?<![\\w.])(?:[A-Za-z]:|\\.{0,2}+)(?:[/\\\\][^\\s/\\\\\"',;:()]++)++[/\\\\]?+",
              "\\b\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}\\b",
              "@\\p{XDigit}{1,8}+\\b", // identity of a Java object
              "\\b(?:0x)?\\p{XDigit}{8,}+\\b",
              "[-+]?\\d++(?:[.,:]\\d++)*+"));

  private static final Pattern SPACES = Pattern.compile("\\s++");

  /** {@code at module/class.method(file:line)}; a lambda's class may have a slash, too. */
  private static final Pattern JAVA_FRAME = Pattern.compile("(?m)^[ \\t]*+at ([^(\\n]++)\\(");

  /** Numbers of proxies, lambdas and anonymous classes, which change with each build or start. */
  private static final Pattern GENERATED =
      Pattern.compile("\\$\\$[^.]*+|\\$\\d++|(?<=\\$Proxy)\\d++");

  private static final Pattern PYTHON_FRAME =
      Pattern.compile("(?m)^[ \\t]*+File \"([^\"\\n]++)\", line \\d++, in (.++)");

  private static final List<String> FRAMEWORKS =
      List.of("java.", "jdk.", "org.springframework.", "dev.warren.");

  /** The JDK replaces these frames by others once a method was called often. */
  private static final String REFLECTION = "jdk.internal.reflect.";

  /** The fingerprint of an error. A pure function. */
  public static ErrorFingerprint of(TaskError error) {
    String message = normalized(error.message());
    List<String> frames = frames(error.trace());
    String all = error.type() + '\n' + message + '\n' + String.join("\n", frames);
    return new ErrorFingerprint(Hash.of(all).hex(), error.type(), message, frames);
  }

  private static String normalized(String message) {
    String read = message.substring(0, Math.min(message.length(), LONGEST_READ));
    String text = SPACES.matcher(VARIABLE.matcher(read).replaceAll("?")).replaceAll(" ").strip();
    return ShortText.of(text, LONGEST_MESSAGE);
  }

  private static List<String> frames(@Nullable String trace) {
    if (trace == null) {
      return List.of();
    }
    List<String> python =
        PYTHON_FRAME.matcher(trace).results().map(ErrorFingerprint::function).toList();
    if (!python.isEmpty()) {
      return python.subList(Math.max(0, python.size() - MOST_FRAMES), python.size());
    }
    List<String> own = javaFrames(trace, ErrorFingerprint::isOfApplication);
    return own.isEmpty() ? javaFrames(trace, frame -> !frame.startsWith(REFLECTION)) : own;
  }

  private static String function(MatchResult frame) {
    String path = frame.group(1);
    int folder = Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\'));
    return path.substring(folder + 1) + ":" + frame.group(2);
  }

  private static List<String> javaFrames(String trace, Predicate<String> isWanted) {
    return JAVA_FRAME
        .matcher(trace)
        .results()
        .map(ErrorFingerprint::method)
        .filter(isWanted)
        .limit(MOST_FRAMES)
        .toList();
  }

  private static String method(MatchResult frame) {
    String stable = GENERATED.matcher(frame.group(1)).replaceAll("");
    return stable.substring(stable.lastIndexOf('/') + 1);
  }

  private static boolean isOfApplication(String frame) {
    return FRAMEWORKS.stream().noneMatch(frame::startsWith);
  }
}
