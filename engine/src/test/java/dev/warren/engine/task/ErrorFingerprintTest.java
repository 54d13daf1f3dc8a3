package dev.warren.engine.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.warren.wire.TaskError;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorFingerprintTest {

  private static final String JAVA =
      """
      java.lang.IllegalStateException: no stock
      \tat com.shop.Stock.lambda$take$3(Stock.java:41)
      \tat java.base/java.util.ArrayList.forEach(ArrayList.java:1596)
      \tat app//com.shop.Stock$1.take(Stock.java:40)
      \tat com.shop.Stock$$SpringCGLIB$$0.take(<generated>)
      \tat com.shop.Order$$Lambda/0x00007f1c.run(Unknown Source)
      \tat org.springframework.aop.Proxy.invoke(Proxy.java:7)
      \tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:90)
      Caused by: java.io.IOException: closed
      \tat com.shop.Disk.read(Disk.java:12)
      \t... 9 more
      """;

  private static final String PYTHON =
      """
      Traceback (most recent call last):
        File "/usr/lib/python3.12/site-packages/celery/app/trace.py", line 453, in trace_task
          R = retval = fun(*args, **kwargs)
        File "/app/tasks.py", line 12, in mail
          send(address)
      ValueError: no address
      """;

  private static ErrorFingerprint of(String message, String trace) {
    return ErrorFingerprint.of(new TaskError("IllegalStateException", message, trace));
  }

  @Test
  void aJavaTraceGivesTheMethodsOfTheApplication() {
    assertThat(of("no stock", JAVA).frames())
        .containsExactly(
            "com.shop.Stock.lambda$take",
            "com.shop.Stock.take",
            "com.shop.Stock.take",
            "com.shop.Order.run",
            "com.shop.Disk.read");
  }

  @Test
  void aPythonTraceGivesFilesAndFunctions() {
    assertThat(of("no address", PYTHON).frames())
        .containsExactly("trace.py:trace_task", "tasks.py:mail");
  }

  @Test
  void framesOfFrameworksCountOnlyIfThereAreNoOthers() {
    String trace =
        """
        x
        \tat java.base/jdk.internal.reflect.GeneratedMethodAccessor7.invoke(Unknown Source)
        \tat java.base/java.util.Optional.get(Optional.java:143)
        \tat dev.warren.demo.DemoTasks.get(DemoTasks.java:9)
        """;

    assertThat(of("x", trace).frames())
        .containsExactly("java.util.Optional.get", "dev.warren.demo.DemoTasks.get");
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "user 7 of 1.200 is 35:10 h late, user ? of ? is ? h late",
        "no task 1f0c9a52-6e0b-4c7f-9d15-0a1b2c3d4e5f, no task ?",
        "commit 9f86d081884c7d65 is gone, commit ? is gone",
        "can't open '/tmp/a b' now, can't open ? now",
        "no file /var/lib/data.db (or C:\\data\\x), no file ? (or ?)",
        "key \"a\" is not \"b\", key ? is not ?",
        "GET https://host:80/a?b=1 failed, GET ? failed",
        "com.shop.Order@6d06d69c is closed, com.shop.Order? is closed",
        "read and/or write, read and/or write"
      })
  void aMessageLosesWhatDiffersFromTimeToTime(String message, String expected) {
    assertThat(of(message, null).message()).isEqualTo(expected);
  }

  @Test
  void equalFailuresShareAFingerprintAndOthersDoNot() {
    ErrorFingerprint first = of("order 7 failed", JAVA);

    assertThat(first.id()).matches("[0-9a-f]{16}");
    assertThat(of("order 8 failed", JAVA.replace(":41)", ":44)").replace("$3", "$5")))
        .isEqualTo(first);
    assertThat(
            List.of(
                of("order 7 vanished", JAVA),
                of("order 7 failed", JAVA.replace("Disk.read", "Disk.write")),
                of("order 7 failed", null),
                ErrorFingerprint.of(new TaskError("IOException", "order 7 failed", JAVA))))
        .extracting(ErrorFingerprint::id)
        .doesNotContain(first.id())
        .doesNotHaveDuplicates();
  }

  @Test
  void anyTextHasAFingerprint() {
    Random random = new Random(7);
    String signs = "aF0-:'\"/\\@ $.(\n\uD83D\uDE00";
    for (int i = 0; i < 200; i++) {
      StringBuilder text = new StringBuilder("at ");
      for (int length = random.nextInt(600); length > 0; length--) {
        text.append(signs.charAt(random.nextInt(signs.length())));
      }
      assertThatNoException().isThrownBy(() -> of(text.toString(), text.toString()));
    }
    assertThat(of("a ".repeat(100_000), "\n".repeat(100_000)).message()).hasSize(200);
  }
}
