package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.warren.QueueSettings;
import dev.warren.QueueType;
import dev.warren.Warren;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.TopologyMismatchException;
import dev.warren.WarrenSettings;
import dev.warren.it.kit.AppProcess;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.wire.codec.Causes;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What cannot work does not start, and one line says why. */
class RefusedStartTest {

  private static final int CONFIGURED = 5;
  private static final String WRONG = "not-the-password";

  private final String queue = TestBroker.uniqueName("refused");

  static Stream<Named<Application>> applications() {
    return Stream.of(
        Named.of("worker", WorkerProcess::on), Named.of("producer", ProducerProcess::on));
  }

  /** What to start an application with, given where the broker is. */
  interface Application {
    AppProcess.Spec<?> on(String uri);
  }

  @ParameterizedTest
  @MethodSource("applications")
  void aQueueWithAnotherBoundIsNamedWithBothValues(Application application) {
    String uri = TestBroker.shared().uri();
    declare(uri, new QueueSettings(7, QueueType.CLASSIC, null, null));
    try (AppProcess process = application.on(uri).queue(queue, CONFIGURED).start()) {
      assertThat(process.awaitExit(Deadline.APP_START)).isNotZero();
      assertThat(explanation(process))
          .contains(queue)
          .contains("x-max-length")
          .contains("7")
          .contains(String.valueOf(CONFIGURED));
      assertThat(process.log()).doesNotContain("\tat ");
    }
  }

  @ParameterizedTest
  @MethodSource("applications")
  void aQueueOfAnotherTypeIsNamedWithBothTypes(Application application) {
    String uri = TestBroker.shared().uri();
    declare(uri, new QueueSettings(CONFIGURED, QueueType.QUORUM, null, null));
    assertThat(refusal(application.on(uri), TopologyMismatchException.class))
        .contains(queue, "type", "quorum", "classic");
  }

  @ParameterizedTest
  @MethodSource("applications")
  void aWrongPasswordIsRefusedWithoutBeingShown(Application application) {
    String uri = TestBroker.shared().uri(TestBroker.USER, WRONG);
    try (AppProcess process = application.on(uri).queue(queue, CONFIGURED).start()) {
      assertThat(process.awaitExit(Deadline.APP_START)).isNotZero();
      assertThat(explanation(process)).contains(TestBroker.USER).contains("ACCESS_REFUSED");
      assertThat(process.log()).doesNotContain(WRONG).doesNotContain("\tat ");
    }
  }

  @ParameterizedTest
  @MethodSource("applications")
  void aVirtualHostThatDoesNotExistIsNamed(Application application) {
    String uri = TestBroker.shared().uri() + "/no-such-vhost";
    assertThat(refusal(application.on(uri), AccessRefusedException.class))
        .contains("no-such-vhost");
  }

  /** Why a start in this JVM fails. For each kind, another test shows what a process prints. */
  private String refusal(AppProcess.Spec<?> spec, Class<? extends Throwable> kind) {
    Throwable thrown = catchThrowable(() -> spec.queue(queue, CONFIGURED).startEmbedded().close());
    assertThat(thrown).isNotNull();
    return Causes.of(thrown).stream()
        .filter(kind::isInstance)
        .map(Throwable::getMessage)
        .findFirst()
        .orElseThrow(() -> new AssertionError(thrown));
  }

  private void declare(String uri, QueueSettings settings) {
    try (Warren warren =
        Warren.connect(uri, WarrenSettings.defaults().withQueue(queue, settings))) {
      assertThat(warren.pool(queue).queue().isEmpty()).isTrue();
    }
  }

  /** The one line that says why, as Spring Boot prints what stops a start. */
  private static String explanation(AppProcess process) {
    List<String> lines =
        process.log().lines().filter(line -> line.startsWith("Warren does not start: ")).toList();
    assertThat(lines).hasSize(1);
    return lines.get(0);
  }
}
