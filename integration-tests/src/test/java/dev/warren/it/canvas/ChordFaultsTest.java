package dev.warren.it.canvas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.AsyncResult;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.journal.Journal;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.type.TypeReference;

/** A chord is submitted while the broker, or the connection to it, is not there. */
@Tag(Ci.SLOW)
class ChordFaultsTest {

  private static final TaskRef<Integer> ADD = TaskRef.of(CanvasTasks.ADD, Integer.class);
  private static final TaskRef<List<Integer>> COLLECT =
      TaskRef.of(CanvasTasks.COLLECT, new TypeReference<>() {});

  private final String queue = TestBroker.uniqueName("chord-faults");

  @TempDir private Path folder;

  @AutoClose private final TestBroker broker = TestBroker.own();

  @AutoClose
  private final EmbeddedWorker worker =
      WorkerProcess.on(broker.uri()).queue(queue).running(CanvasWorker.class).startEmbedded();

  @AutoClose private final Warren warren = Warren.connect(broker.uri());
  private final WorkerPool pool = warren.pool(queue);

  @Test
  void aChordThatIsSubmittedWhileTheBrokerIsAwayIsSentWhenItIsBack() throws Exception {
    broker.stop();
    AsyncResult<List<Integer>> chord = pool.applyAsync(chord());

    broker.start();

    assertThat(chord.get(Deadline.HEALED)).containsExactly(3, 7);
  }

  @Test
  void everyChordEndsWhateverItsConnectionDoesMeanwhile() throws Exception {
    List<AsyncResult<List<Integer>>> chords = new ArrayList<>();
    for (int round = 0; round < 5; round++) {
      for (int i = 0; i < 20; i++) {
        chords.add(pool.applyAsync(chord()));
      }
      broker.ctl("close_all_connections", "a test");
    }

    for (AsyncResult<List<Integer>> chord : chords) {
      assertThat(chord.get(Deadline.HEALED)).containsExactly(3, 7);
    }
  }

  private Chord<List<Integer>> chord() {
    String journal = Journal.in(folder).file();
    return Chord.of(Group.of(ADD.with(1, 2), ADD.with(3, 4)), COLLECT.with(journal, 0));
  }
}
