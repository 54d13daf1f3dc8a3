package dev.warren.cli.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.cli.api.JsonText;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The doctor says what the engine has found. */
class DiagnosisTest {

  private static List<String> lines(String problems) {
    String overview =
        "{'tiles':{'slots':{'busy':1,'all':4},'waiting':3,'deadLetters':7},'problems':[%s]}";
    return Diagnosis.of(JsonText.parse(overview.formatted(problems).replace('\'', '"')), "")
        .stream()
        .map(Finding::toString)
        .toList();
  }

  @Test
  void aProblemHasItsPlaceItsRemedyAndItsCommand() {
    assertThat(
            lines(
                "{'code':'new','level':'fail','kind':'limit','name':'crm','detail':'It is 0','remedy':'Raise it','command':'limit get crm'}"))
        .containsExactly("FAIL  limit crm: It is 0. Raise it: ./warren limit get crm");
  }

  @Test
  void aWarningLeavesAllWell() {
    assertThat(
            lines(
                "{'level':'warn','kind':'worker','name':null,'detail':'They differ','remedy':'Update','command':null}"))
        .containsExactly(
            "WARN  They differ. Update",
            "OK    nothing is stuck: 1 of 4 slots are busy, 3 tasks wait, 7 are dead letters");
  }

  @Test
  void aStalledJobIsStuck() {
    assertThat(
            lines(
                "{'code':'job-stalled','level':'warn','kind':'job','name':'retention','detail':'It fails'}"))
        .containsExactly("WARN  job retention: It fails");
  }

  @Test
  void aSilentWorkerMayHoldTasks() {
    assertThat(
            lines(
                "{'code':'worker-silent','level':'warn','kind':'worker','name':'w','detail':'Gone'}"))
        .containsExactly("WARN  worker w: Gone");
  }

  @Test
  void aCountThatTheProducerLacksIsNotZero() {
    JsonNode overview = JsonText.parse("{\"tiles\":{\"waiting\":null,\"deadLetters\":null}}");

    assertThat(Diagnosis.of(overview, "").toString())
        .contains("not counted")
        .doesNotContain("0 tasks");
  }
}
