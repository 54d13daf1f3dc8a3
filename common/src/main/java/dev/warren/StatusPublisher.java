package dev.warren;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Publishes the changes of a task. A subscriber without demand gets only the newest one. */
record StatusPublisher<T>(Function<Consumer<T>, CompletableFuture<T>> watch)
    implements Flow.Publisher<T> {

  @Override
  public void subscribe(Flow.Subscriber<? super T> subscriber) {
    Feed<T> feed = new Feed<>(Objects.requireNonNull(subscriber));
    subscriber.onSubscribe(feed);
    try {
      CompletableFuture<T> watching = watch.apply(feed::offer);
      var unused = watching.whenComplete((last, failure) -> feed.end(failure));
      unused = feed.over.whenComplete((none, failure) -> watching.cancel(false));
    } catch (RuntimeException e) {
      feed.end(e);
    }
  }

  /** One thread at a time signals the subscriber, without a lock. */
  private static final class Feed<T> implements Flow.Subscription {
    private final Flow.Subscriber<? super T> subscriber;
    private final CompletableFuture<T> over = new CompletableFuture<>();
    private @Nullable T newest; // guarded by this, as are all below
    private long demand;
    private boolean hasEnded;
    private @Nullable Throwable failure;
    private boolean isSignalling;

    Feed(Flow.Subscriber<? super T> subscriber) {
      this.subscriber = subscriber;
    }

    void offer(T status) {
      change(() -> newest = status);
    }

    void end(@Nullable Throwable why) {
      change(() -> {
        hasEnded = true;
        failure = failure == null ? why : failure;
      });
    }

    @Override
    public void request(long more) {
      if (more <= 0) {
        end(new IllegalArgumentException("a subscriber requests at least one item"));
      } else {
        change(() -> demand = demand + more < 0 ? Long.MAX_VALUE : demand + more);
      }
    }

    @Override
    public void cancel() {
      over.cancel(false);
    }

    private void change(Runnable change) {
      synchronized (this) {
        change.run();
        if (isSignalling) {
          return;
        }
        isSignalling = true;
      }
      for (Runnable signal = next(); signal != null; signal = next()) {
        signal.run();
      }
    }

    private synchronized @Nullable Runnable next() {
      T status = newest;
      Throwable why = failure;
      if (!over.isDone() && why == null && status != null && demand > 0) {
        newest = null;
        demand--;
        return () -> subscriber.onNext(status);
      }
      if (!over.isDone() && hasEnded && (why != null || status == null)) {
        return () -> {
          cancel();
          if (why == null) {
            subscriber.onComplete();
          } else {
            subscriber.onError(why);
          }
        };
      }
      isSignalling = false;
      return null;
    }
  }
}
