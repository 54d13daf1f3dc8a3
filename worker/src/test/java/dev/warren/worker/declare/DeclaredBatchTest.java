package dev.warren.worker.declare;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.TaskApi;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Batch;
import dev.warren.worker.BatchContext;
import dev.warren.worker.Task;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.reflect.BeanMethod;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What stops the start of a worker with a batch. */
class DeclaredBatchTest {
  @TaskApi
  public interface Single {
    int otherType(String text);
  }

  public static class Wrong {
    @Task("t")
    @Batch
    public List<String> noList(String text) {
      return List.of();
    }

    @Task("t")
    @Batch
    public String oneResult(List<String> texts) {
      return "";
    }

    @Task("t")
    public void noAnnotation(List<String> texts, BatchContext batch) {}

    @Task("t")
    @Batch(size = 501)
    public void tooLarge(List<String> texts) {}

    @Task("t")
    @Batch(maxWait = "soon")
    public void noDuration(List<String> texts) {}

    @Task(value = "t", backoff = "0ms")
    public void noBackoff() {}

    @Task(value = "t", once = true)
    @Batch
    public void once(List<String> texts) {}

    @Task(value = "t", maxConcurrent = 1)
    @Batch
    public void neverFull(List<String> texts) {}

    @Task
    @Batch(api = Single.class)
    public List<Long> otherType(List<String> texts) {
      return List.of();
    }

    @Task
    @Batch(api = Single.class)
    public void otherName(List<String> texts) {}

    @Task(value = "t", slots = 0)
    public void noSlot() {}
  }

  @ParameterizedTest
  @CsvSource({
    "noList, needs a List parameter",
    "oneResult, must return a List",
    "noAnnotation, a BatchContext needs @Batch",
    "tooLarge, size must be 1 to 500",
    "noDuration, is not a duration",
    "noBackoff, is not a duration above zero",
    "once, cannot be durable or have once",
    "neverFull, maxConcurrent counts calls",
    "otherType, must have the parameters and the result of",
    "otherName, must have one method of that name",
    "noSlot, at least one slot"
  })
  void aWrongDeclarationNamesItsRemedy(String name, String remedy) {
    Method method =
        Stream.of(Wrong.class.getMethods())
            .filter(one -> one.getName().equals(name))
            .findAny()
            .orElseThrow();

    assertThatThrownBy(() ->
            DeclaredTask.of(Wrong.class, Map.of(method, method.getAnnotation(Task.class)), Map.of())
                .get(0)
                .register(
                    new TaskRegistry(new WireFormat(1 << 20)), BeanMethod.of(new Wrong(), method)))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(remedy);
  }
}
