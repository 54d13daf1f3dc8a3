package dev.warren.worker.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Calls;
import dev.warren.Chain;
import dev.warren.TaskApi;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Typed calls on the class of a bean. */
@NullMarked
@SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // no worker runs them
class BeanCallsTest {

  @TaskApi(queue = "archive")
  interface Archive<T> {
    String file(T text);
  }

  static class Mailer implements Archive<String> {
    Mailer(String host) {
      throw new AssertionError("no constructor runs");
    }

    @Stored(queue = "mail", key = "#p0", inOrder = true)
    void send(String to) {}

    @Stored("mail.count")
    public CompletableFuture<Integer> count(String to) {
      throw new AssertionError("no task runs");
    }

    @Task("mail.size")
    public long size(int letters) {
      throw new AssertionError("no task runs");
    }

    @Override
    public String file(String text) {
      throw new AssertionError("no task runs");
    }

    void helper() {}
  }

  private final Calls<Mailer> mails = Calls.of(Mailer.class);

  @Test
  void aCallHasTheNameQueueKeyAndOrderOfItsAnnotation() {
    TaskCall<Void> call = mails.run(mailer -> mailer.send("ann"));
    TaskCall<Void> byHand = TaskRef.of("Mailer.send", Void.class).with().key("ann").inOrder();

    assertThat(call.task().name()).isEqualTo("Mailer.send");
    assertThat(call.args()).singleElement().isEqualTo("ann");
    assertThat(call.queue()).isEqualTo("mail");
    assertThat(call.storedOptions()).isNotEmpty().isEqualTo(byHand.storedOptions());
  }

  @Test
  void aFutureStandsForItsValue() {
    TaskCall<Integer> call = mails.call(mailer -> mailer.count("ann").join());

    assertThat(call.task().name()).isEqualTo("mail.count");
    assertThat(call.task().resultType().getRawClass()).isEqualTo(Integer.class);
    assertThatThrownBy(() -> mails.call(mailer -> mailer.count("ann")))
        .hasMessageContaining("join()");
  }

  @Test
  void namedTasksAndThoseOfInterfacesAreCalledToo() {
    Chain<Long> chain =
        Chain.of(mails.call(mailer -> mailer.count("ann").join())).then(mails, Mailer::size);

    assertThat(chain.links().get(1).call().task().name()).isEqualTo("mail.size");
    assertThat(mails.task(Mailer::size).resultType().getRawClass()).isEqualTo(Long.class);
    assertThat(mails.call(mailer -> mailer.file("a")).queue()).isEqualTo("archive");
    assertThat(mails.task(Mailer::file).name()).isEqualTo("Archive.file");
  }

  static class FinalTask {
    @Task("final")
    public final void run() {}
  }

  static class Placeholder {
    @Stored(queue = "${mail.queue}")
    void run() {}
  }

  @Test
  void whatCannotBeRecordedIsRefused() {
    assertThatThrownBy(() -> mails.run(Mailer::helper)).hasMessageContaining("helper is no task");
    assertThatThrownBy(() -> Calls.of(String.class)).hasMessageContaining("remove final");
    assertThatThrownBy(() -> Calls.of(Object.class)).hasMessageContaining("it has no task");
    assertThatThrownBy(() -> Calls.of(FinalTask.class)).hasMessageContaining("in its caller");
    assertThatThrownBy(() -> Calls.of(Placeholder.class)).hasMessageContaining("${mail.queue}");
  }
}
