package dev.warren.it.kit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The kit's own cluster can be cut and comes together again. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Ci.SLOW)
class TestClusterTest {

  private final TestCluster cluster = TestCluster.own();

  @AfterAll
  void close() {
    cluster.close();
  }

  @Test
  void aNodeThatIsCutOffPausesAndComesBackWhenItIsHealed() {
    cluster.partition(2);
    Deadline.await(
        "the first node sees one other",
        Deadline.HEALED,
        () -> TestCluster.others(cluster.nodes().get(0)) == 1);

    cluster.heal(2);

    cluster.awaitWhole();
    assertThat(cluster.nodes()).hasSize(3);
  }
}
