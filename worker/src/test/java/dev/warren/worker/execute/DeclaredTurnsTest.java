package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.payload.AesGcmCodec;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Task;
import dev.warren.worker.declare.DeclaredTask;
import dev.warren.worker.reflect.BeanMethod;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

class DeclaredTurnsTest {

  /** Declarations that cannot work. */
  public static class Wrong {
    @Task(value = "key", key = "customer")
    public void key(String tenant) {}

    @Task(value = "limit", limits = "a b")
    public void limit(String tenant) {}
  }

  @ParameterizedTest
  @CsvSource({
    "key, 'the key is the name of a parameter, one of [tenant]'",
    "limit, limits are up to 5 names"
  })
  void aWrongKeyOrLimitStopsTheStart(String name, String cause) throws Exception {
    Method method = Wrong.class.getMethod(name, String.class);
    DeclaredTask task =
        new DeclaredTask(method, List.of(name), method.getAnnotation(Task.class), null, null);

    assertThatThrownBy(() ->
            task.register(
                new TaskRegistry(new WireFormat(1024)), BeanMethod.of(new Wrong(), method)))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(cause);
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void theStartNamesAKeyThatEncryptionHides(CapturedOutput output) throws Exception {
    WireFormat wire = new WireFormat(1024);
    wire.payloads().add(new AesGcmCodec("k1", Map.of("k1", "A".repeat(43) + "=")));
    Method method = Keyed.class.getMethod("sync", String.class);

    new DeclaredTask(method, List.of("sync"), method.getAnnotation(Task.class), null, null)
        .register(new TaskRegistry(wire), BeanMethod.of(new Keyed(), method));

    assertThat(output.getAll()).contains("the key 'tenant' of task sync", "@TaskKey");
  }

  public static class Keyed {
    @Task(value = "sync", key = "tenant")
    public void sync(String tenant) {}
  }
}
