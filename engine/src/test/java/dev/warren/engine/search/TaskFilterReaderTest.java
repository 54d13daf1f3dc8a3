package dev.warren.engine.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.engine.search.TaskFilter.Argument;
import dev.warren.engine.search.TaskFilter.Both;
import dev.warren.engine.search.TaskFilter.Condition;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.search.TaskFilter.Label;
import dev.warren.engine.search.TaskFilter.Length;
import dev.warren.engine.search.TaskFilter.Numbers;
import dev.warren.engine.search.TaskFilter.Text;
import dev.warren.engine.search.TaskFilter.Time;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.RefusalException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TaskFilterReaderTest {

  private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

  private final TaskFilterReader reader = new TaskFilterReader("q", NOW);

  @Test
  void aWordIsAPartOfTheTasksName() {
    assertThat(reader.read("mail").conditions())
        .containsExactly(new Condition(Field.TASK, false, List.of(new Text("*mail*"))));
  }

  @Test
  void termsHaveFieldsAlternativesAndNegations() {
    assertThat(reader.read("-queue:slow,\"a b\"  attempts:>1").conditions())
        .containsExactly(
            new Condition(Field.QUEUE, true, List.of(new Text("slow"), new Text("a b"))),
            new Condition(Field.ATTEMPTS, false, List.of(new Numbers(2, Integer.MAX_VALUE))));
  }

  @Test
  void labelsAreFoundByNameOrValue() {
    assertThat(reader.read("label:env label.customer:\"a, b\",c -label.v1.2:x").conditions())
        .containsExactly(
            new Condition(Field.LABEL, false, List.of(new Label("env", null))),
            new Condition(
                Field.LABEL,
                false,
                List.of(new Label("customer", "a, b"), new Label("customer", "c"))),
            new Condition(Field.LABEL, true, List.of(new Label("v1.2", "x"))));
  }

  @Test
  void statesHaveAnyCaseAndTwoSummaries() {
    assertThat(reader.read("state:Failed,unfinished -state:queued,STARTED").states())
        .containsExactly(TaskState.SCHEDULED, TaskState.RETRYING, TaskState.FAILED);
    assertThat(reader.read("state:failed state:queued").states()).isEmpty();
  }

  @Test
  void anAgeBelowTwoHoursMeansSinceThen() {
    assertThat(reader.read("submitted:<2h").conditions().get(0).values())
        .containsExactly(new Time(true, NOW.minus(Duration.ofHours(2))));
  }

  @Test
  void sinceIsShortForSubmitted() {
    assertThat(reader.read("since:2h")).isEqualTo(reader.read("submitted:<2h"));
    assertThat(reader.read("since:2026-12-01")).isEqualTo(reader.read("submitted:>2026-12-01"));
  }

  @Test
  void argumentsAreFoundByTheirPath() {
    assertThat(reader.read("args.0:7 -kwargs.user.id:\"a b\",c").conditions())
        .containsExactly(
            new Condition(Field.ARGS, false, List.of(new Argument(List.of("0"), "7"))),
            new Condition(
                Field.KWARGS,
                true,
                List.of(
                    new Argument(List.of("user", "id"), "a b"),
                    new Argument(List.of("user", "id"), "c"))));
  }

  @Test
  void aBackslashEscapesBetweenQuotationMarks() {
    assertThat(reader.read("label.a:\"say \\\"x, y\\\" \\\\\",b\\").conditions().get(0).values())
        .containsExactly(new Label("a", "say \"x, y\" \\"), new Label("a", "b\\"));
  }

  @Test
  void twoDotsMakeARange() {
    assertThat(reader.read("attempts:2..5 run:1s..1m finished:1h..2026-12-01").conditions())
        .flatMap(Condition::values)
        .containsExactly(
            new Numbers(2, 5),
            new Both(
                new Length(true, Duration.ofSeconds(1)), new Length(false, Duration.ofMinutes(1))),
            new Both(
                new Time(false, NOW.minusSeconds(3_600)),
                new Time(true, Instant.parse("2026-12-01T00:00:00Z"))));
  }

  @Test
  void aDateIsItsFirstMoment() {
    assertThat(reader.read("submitted:<2026-12-01").conditions().get(0).values())
        .containsExactly(new Time(false, Instant.parse("2026-12-01T00:00:00Z")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "colour:red",
        "run:fast",
        "state:broken",
        "attempts:many",
        "submitted:2h",
        "task:\"x",
        "id:7",
        "fingerprint:mail*",
        "trace:7",
        "args:7",
        "mail,",
        "-schedule:",
        "task:\"\""
      })
  void aWrongTermIsNamedWithARemedy(String search) {
    assertThatThrownBy(() -> reader.read(search))
        .isInstanceOf(RefusalException.class)
        .hasMessageMatching("(?s).*('|\").*");
  }

  @Test
  void anyTextIsReadOrRefused() {
    Random random = new Random(7);
    String[] pieces =
        "a|:|,|,|-|\"|\"\"|*|<|>| |1|1h|\\|%|..|2026-12-01|999999999d|task:| run:| due:| since:| attempts:| args.| label.| id:"
            .split("\\|");
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder();
      int kinds = 1 + random.nextInt(pieces.length);
      while (text.length() < (i % 10 == 0 ? 1_014 : i % 40)) {
        text.append(pieces[random.nextInt(kinds)]);
      }
      try {
        TaskFilter filter = reader.read(text.toString());
        assertThat(filter.conditions()).hasSizeLessThanOrEqualTo(32);
      } catch (RefusalException e) {
        assertThat(e).hasMessageNotContaining("\n");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -Task:x                                     | -task:x
          STATE:Running,cancelled                     | state:started,revoked
          Label.Customer:7 KWARGS.userId:1            | label.Customer:7 kwargs.userId:1
          task:a\u00a0queue:b                          | task:a queue:b
          fingerprint:0123456789ABCDEF                | fingerprint:0123456789abcdef
          attempts:5..2                               | attempts:2..5
          submitted:>2026-07-01 zone:Europe/Berlin    | submitted:>2026-06-30T22:00:00Z
          zone:-05:00 due:<2026-07-01T14:30           | due:<2026-07-01T19:30:00Z
          finished:2026-03-29 zone:Europe/Berlin      | finished:2026-03-28T23:00:00Z..2026-03-29T22:00:00Z
          "mail:send"                                 | task:*mail:send*
          """)
  void aSearchMeansWhatPeopleMeanByIt(String written, String meant) {
    assertThat(reader.read(written)).isEqualTo(reader.read(meant));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-Tsak:x",
        "task_name:x",
        "--task:x",
        "–task:x",
        "!task:x",
        "- task:x",
        "task=x",
        "-attempts>1",
        "a OR b",
        "NOT task:x",
        "args.0: 7",
        "args.name:x",
        "args[0]:7",
        "label.größe:1",
        "task:“a b”",
        "zone:Berlin",
        "zone:UTC zone:UTC",
        "-id:0193ab"
      })
  void aTermThatCannotApplyIsRefused(String search) {
    assertThatThrownBy(() -> reader.read(search)).isInstanceOf(RefusalException.class);
  }
}
