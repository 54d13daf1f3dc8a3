package dev.warren.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BackgroundLoopTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final BlockingQueue<String> done = new LinkedBlockingQueue<>();
  private final BlockingQueue<Runnable> work = new LinkedBlockingQueue<>();
  private final BackgroundLoop loop =
      new BackgroundLoop(
          "loop",
          () -> work.take().run(),
          () -> done.add("last, interrupted: " + Thread.currentThread().isInterrupted()));

  @AfterEach
  void end() {
    loop.interrupt();
  }

  @Test
  void aRoundThatFailsIsFollowedByAnother() throws InterruptedException {
    work.add(() -> {
      throw new OutOfMemoryError("test");
    });
    work.add(() -> done.add("second"));

    loop.start();

    assertThat(next()).isEqualTo("second");
  }

  @Test
  void stoppingLetsTheRoundFinishAndBeginsNoOther() throws InterruptedException {
    Semaphore mayFinish = new Semaphore(0);
    work.add(() -> {
      done.add("begun");
      mayFinish.acquireUninterruptibly();
      done.add("finished");
    });
    work.add(() -> done.add("another"));
    loop.start();
    assertThat(next()).isEqualTo("begun");

    loop.stop();
    mayFinish.release();

    assertThat(loop.join(PATIENCE)).isTrue();
    assertThat(loop.isStopping()).isTrue();
    assertThat(done).containsExactly("finished", "last, interrupted: false");
  }

  @Test
  void anInterruptEndsARoundThatWaitsAndNotTheLastJob() {
    loop.start();

    loop.interrupt();

    assertThat(loop.join(PATIENCE)).isTrue();
    assertThat(done).containsExactly("last, interrupted: false");
  }

  @Test
  void aRoundMayStopItsOwnLoop() throws InterruptedException {
    work.add(() -> {
      loop.stop();
      done.add("joined: " + loop.join(PATIENCE));
    });

    loop.start();

    assertThat(next()).isEqualTo("joined: true");
    assertThat(loop.join(PATIENCE)).isTrue();
  }

  @Test
  void aLoopThatSleepsMissesNeitherAWakeNorItsStop() throws InterruptedException {
    loop.start();
    for (int i = 0; i < 2000; i++) {
      work.add(() -> {
        loop.sleepAfterRound(Duration.ofDays(1));
        done.add("round");
      });
      loop.wake();
      assertThat(next()).isEqualTo("round");
    }

    loop.interrupt();

    assertThat(next()).isEqualTo("last, interrupted: false");
  }

  private String next() throws InterruptedException {
    return String.valueOf(done.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
  }
}
