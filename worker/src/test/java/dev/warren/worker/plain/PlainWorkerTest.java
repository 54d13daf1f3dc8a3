package dev.warren.worker.plain;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.TaskApi;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.worker.Isolation;
import dev.warren.worker.Schedule;
import dev.warren.worker.Task;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PlainWorkerTest {

  public static class InChild {
    InChild(int state) {}

    @Task(value = "child", isolation = Isolation.PROCESS)
    public void run() {}
  }

  public static class Once {
    @Task(value = "once", once = true)
    public void run() {}
  }

  public static class Scheduled {
    @Task("hourly")
    @Schedule(every = "1h")
    public void run() {}
  }

  @TaskApi
  interface Overloads {
    void send(int id);

    void send(String name);
  }

  public static class Overloaded implements Overloads {
    @Override
    public void send(int id) {}

    @Override
    public void send(String name) {}
  }

  static Stream<Arguments> refused() {
    return Stream.of(
        Arguments.of(new InChild(1), "InChild, which needs a constructor without parameters"),
        Arguments.of(new Once(), "task once needs a worker with Spring"),
        Arguments.of(new Scheduled(), "task hourly needs a worker with Spring"),
        Arguments.of(new Overloaded(), "two tasks are named 'Overloads.send'"));
  }

  @ParameterizedTest
  @MethodSource("refused")
  void whatCannotRunStopsTheStartBeforeItConnects(Object tasks, String why) {
    assertThatThrownBy(() -> Worker.builder("no address").register(tasks).start())
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(why);
  }
}
