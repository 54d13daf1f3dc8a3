package dev.warren.worker.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.WorkerProperties.ChildProperties;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChildHeapTest {

  private static final long POD = 512L << 20;

  private final ChildHeap inPod = new ChildHeap(POD, List.of());

  /** Asks a real JVM, which has rules of its own for small heaps. */
  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void theHeapsOfAllChildrenAreHalfOfASmallPod(int children) throws Exception {
    ChildProperties child = ChildProperties.defaults().withJvmArgs(List.of("-XX:MaxRAM=" + POD));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ChildLauncher.jvmArgs(new ChildSettings(children, child, 1024)));
    command.addAll(List.of("-XX:+PrintFlagsFinal", "-version"));

    Process jvm = new ProcessBuilder(command).redirectErrorStream(true).start();

    assertThat(new String(jvm.getInputStream().readAllBytes(), UTF_8))
        .containsPattern(" MaxHeapSize += " + POD / 2 / children + " ");
  }

  @Test
  void childrenWithoutAWorkableHeapAreRefusedWithTheRemedy() {
    assertThat(inPod.options(8)).isNotEmpty();

    assertThatThrownBy(() -> inPod.options(16))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll(
            "Provide 1024 MB", "warren.worker.concurrency", "to 8", "warren.worker.child.jvm-args");
  }

  @Test
  void aWorkerOfThreadsHasOnlyAsManyChildrenAsFit() {
    assertThat(inPod.maxChildren()).isEqualTo(4);

    WorkerProperties threads = WorkerProperties.defaults().withConcurrency(256);
    assertThat(ChildSettings.of(threads, List.of(), 1024).most())
        .isEqualTo(Math.min(256, ChildHeap.of(List.of()).maxChildren()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Xmx20m", "-XX:MaxRAMPercentage=40", "-XX:MaxHeapSize=1g"})
  void aUserWhoSizesTheHeapIsNeitherLimitedNorRefused(String option) {
    ChildHeap heap = new ChildHeap(POD, List.of(option));

    assertThat(heap.options(16)).isEmpty();
    assertThat(heap.maxChildren()).isEqualTo(Integer.MAX_VALUE);
  }
}
