package dev.warren.engine.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.engine.db.StoreUnavailableException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WatchTest {

  private static final UUID ID = new UUID(0, 1);
  private static final Duration LONG = Duration.ofMinutes(1);

  /** A value that is finished when its text is "end". */
  private record Value(UUID id, String text) {}

  private final Map<UUID, Value> stored = new ConcurrentHashMap<>();
  private volatile Runnable duringThePoll = () -> {};
  private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
  private final BlockingQueue<List<UUID>> reads = new LinkedBlockingQueue<>();

  private final Watch<Value> watch =
      new Watch<>("test", 2) {
        @Override
        UUID id(Value value) {
          return value.id();
        }

        @Override
        public boolean isFinished(Value value) {
          return value.text().equals("end");
        }

        @Override
        Object state(Value value) {
          return value.text();
        }

        @Override
        void read(Collection<UUID> ids, Consumer<Value> found) {
          var values = ids.stream().map(stored::get).filter(Objects::nonNull).toList();
          reads.add(List.copyOf(ids));
          duringThePoll.run();
          values.forEach(found);
        }
      };

  @BeforeEach
  void start() {
    stored.put(ID, value("1"));
    watch.start();
  }

  @AfterEach
  void stop() {
    watch.stop();
    assertThat(watch.count()).isZero();
  }

  @Test
  void tenThousandHandlesOfClientsLearnOfTheirEndsAtOnceAndLeaveRestItsPlace() {
    List<UUID> ids = Stream.generate(UUID::randomUUID).limit(10_000).toList();
    ids.forEach(
        id -> watch.registerIfFree(id, LONG, false, watcher(value -> calls.add(value.text()))));
    assertThat(watch.count()).isEqualTo(1);

    ids.forEach(id -> watch.changed(new Value(id, "end")));

    assertThat(calls.size()).isEqualTo(10_000);
  }

  @Test
  void everyWatcherReceivesEachStateOnceUpToTheLast() {
    register("a").offer(value("1"));
    register("b");

    watch.changed(value("1"));
    watch.changed(value("2"));
    watch.changed(value("2"));
    watch.changed(value("end"));
    watch.changed(value("3"));

    assertThat(calls).filteredOn(call -> call.startsWith("a")).containsExactly("a 1", "a 2", "a !");
    assertThat(calls).filteredOn(call -> call.startsWith("b")).containsExactly("b 1", "b 2", "b !");
  }

  @Test
  void anEndThatAnotherEngineReportsIsReadAloneIfItHasAWatcher() throws Exception {
    watch.register(new UUID(0, 2), LONG, watcher(value -> {}));
    register("a");
    stored.put(ID, value("end"));

    watch.endedElsewhere(List.of(ID, new UUID(0, 3)));

    assertThat(calls.take()).isEqualTo("a !");
    List<UUID> read;
    do {
      read = reads.take();
    } while (read.contains(new UUID(0, 2))); // a poll
    assertThat(read).containsExactly(ID);
  }

  @Test
  void aFinishedValueFreesThePlaceBeforeTheWatcherIsNotified() {
    register("a");
    watch.register(ID, LONG, watcher(value -> calls.add("waiting: " + watch.count())));

    watch.changed(value("end"));

    assertThat(calls).containsExactly("a !", "waiting: 0");
  }

  @Test
  void aValueThatWasReadBeforeTheLatestChangeIsIgnored() {
    Watch<Value>.Registration registration = register("a");

    watch.changed(value("2"));
    registration.offer(value("1"));

    assertThat(calls).containsExactly("a 2");
  }

  @Test
  void theValueThatIsReadAfterRegisteringMayBeTheLast() {
    register("a").offer(value("end"));

    assertThat(calls).containsExactly("a !");
    assertThat(watch.count()).isZero();
  }

  @Test
  void thePeriodicPollFindsWhatAnotherProducerRecords() throws InterruptedException {
    register("a").offer(value("1"));
    calls.clear();

    stored.put(ID, value("2"));
    assertThat(nextCall()).isEqualTo("a 2");
    stored.put(ID, value("end"));
    assertThat(nextCall()).isEqualTo("a !");
  }

  @Test
  void aPollDeliversNothingThatIsOlderThanAChangeDuringThePoll() {
    register("a").offer(value("1"));
    stored.put(ID, value("2"));
    duringThePoll = () -> watch.changed(value("3"));

    watch.poll();

    assertThat(calls).containsExactly("a 1", "a 3");
  }

  @Test
  void aDeletedValueEndsTheRegistration() {
    register("a").offer(value("1"));
    stored.clear();

    watch.poll();

    assertThat(calls).containsExactly("a 1", "a over");
    assertThat(watch.count()).isZero();
  }

  @Test
  void aValueThatIsNotStoredYetIsWaitedFor() {
    stored.clear();
    register("a");

    watch.poll();
    watch.changed(value("end"));

    assertThat(calls).containsExactly("a !");
  }

  @Test
  void anUnavailableDatabaseEndsNoRegistration() throws InterruptedException {
    register("a").offer(value("1"));
    calls.clear();
    BlockingQueue<String> polls = new LinkedBlockingQueue<>();
    duringThePoll =
        () -> {
          polls.add("failed");
          throw new StoreUnavailableException("planned", new IllegalStateException(), true);
        };
    assertThat(polls.poll(10, TimeUnit.SECONDS)).isNotNull();

    duringThePoll = () -> {};
    stored.put(ID, value("end"));

    assertThat(nextCall()).isEqualTo("a !");
  }

  @Test
  void oneWatcherMoreThanTheLimitIsRefused() {
    register("a");
    register("b");

    assertThatThrownBy(() -> register("c")).isInstanceOf(Watch.TooManyWaitersException.class);
  }

  @Test
  void aCancelledRegistrationFreesItsPlaceAndReceivesNothing() {
    Watch<Value>.Registration registration = register("a");
    register("b");

    registration.cancel();
    registration.cancel();
    registration.offer(value("1"));

    assertThat(watch.count()).isEqualTo(1);
    watch.changed(value("end"));
    assertThat(calls).containsExactly("b !");
  }

  @Test
  void aWatcherThatThrowsDoesNotAffectTheOthers() {
    watch.register(
        ID,
        LONG,
        watcher(value -> {
          throw new IllegalStateException("planned: the connection is closed");
        }));
    register("b");

    watch.changed(value("end"));

    assertThat(calls).containsExactly("b !");
  }

  @Test
  void aRegistrationEndsWithItsTimeout() throws InterruptedException {
    watch.register(ID, Duration.ofMillis(1), watcher("a"));

    assertThat(nextCall()).isEqualTo("a over");
    assertThat(watch.count()).isZero();
  }

  @Test
  void stoppingEndsAllRegistrationsAndThoseThatFollow() {
    register("a");

    watch.stop();
    register("late");

    assertThat(calls).containsExactly("a over", "late over");
    assertThat(watch.isRunning()).isFalse();
  }

  @Test
  void aStoppedWatchCanStartAgain() {
    watch.stop();
    watch.start();
    register("a");

    watch.changed(value("end"));

    assertThat(calls).containsExactly("a !");
  }

  private Watch<Value>.Registration register(String name) {
    return watch.register(ID, LONG, watcher(name));
  }

  private String nextCall() throws InterruptedException {
    return calls.poll(10, TimeUnit.SECONDS);
  }

  private static Value value(String text) {
    return new Value(ID, text);
  }

  private Watch.Listener<Value> watcher(String name) {
    return new Watch.Listener<>() {
      @Override
      public void onChange(Value value, boolean isLast) {
        calls.add(name + " " + (isLast ? "!" : value.text()));
      }

      @Override
      public void onEnd() {
        calls.add(name + " over");
      }
    };
  }

  private static Watch.Listener<Value> watcher(Consumer<Value> onChange) {
    return new Watch.Listener<>() {
      @Override
      public void onChange(Value value, boolean isLast) {
        onChange.accept(value);
      }

      @Override
      public void onEnd() {}
    };
  }
}
