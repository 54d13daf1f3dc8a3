package dev.warren.it.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The campaign's checker finds each kind of breach. Two keys run under a limit of 1. */
class FlowJournalTest {
  private static List<String> breaches(String journal) {
    return FlowJournal.breaches(List.of(journal.split(", ", -1)), 2, 1);
  }

  @Test
  void aCopyMayNotRunBesideItsTaskOrBehindItsSuccessor() {
    assertThat(breaches("begin a 0 r 1, begin a 0 s 2, end a 0 r 1, end a 0 s 2"))
        .containsExactly(
            "after no fault, task 0 began beside another run of its key",
            "after no fault, task 0 began beyond the limit");
    assertThat(
            breaches(
                "begin a 0 r 1, end a 0 r 1, begin a 2 s 1, end a 2 s 1, frozen 2, begin a 0 t 2"))
        .containsExactly("after no fault, task 0 began behind its successor 2");
  }

  @Test
  void aTaskWaitsForAWholeRunOfItsPredecessor() {
    assertThat(breaches("begin a 0 r 1, fault kill, begin a 2 s 2"))
        .containsExactly("after kill, task 2 began before its predecessor had ended");
  }

  @Test
  void aRunThatHadBegunOnAFrozenWorkerMayOverlap() {
    assertThat(breaches("begin a 0 r 1, frozen 1, begin a 0 s 2, end a 0 r 1, end a 0 s 2"))
        .isEmpty();
  }
}
