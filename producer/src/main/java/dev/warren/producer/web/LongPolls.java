package dev.warren.producer.web;

import dev.warren.engine.FailPoint;
import dev.warren.engine.result.Watch;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.context.request.async.DeferredResult;

/**
 * Answers with a task or a group once it has finished, or when the wait is over. A waiting call
 * holds no thread. Thread-safe.
 *
 * @param find reads the value, and throws if it does not exist
 * @param <V> what is read
 * @param <A> how the caller sees it
 */
public record LongPolls<V, A>(Watch<V> watch, Function<UUID, V> find, Function<V, A> view) {

  /** {@link Watch} ends each wait in time; this limit only applies if it fails to. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  /**
   * The answer to a call.
   *
   * @param wait how long the value may take to finish; zero answers at once
   * @return null if the request continues without its thread
   * @throws Watch.TooManyWaitersException if the value is not finished and no more callers may wait
   */
  public @Nullable A get(HttpServletRequest request, UUID id, Duration wait) {
    V prompt = wait.isZero() ? find.apply(id) : await(request, id, wait);
    return prompt == null ? null : view.apply(prompt);
  }

  /**
   * Registers before it reads, so that no change between the two is missed.
   *
   * @return the value if it has finished already
   */
  private @Nullable V await(HttpServletRequest request, UUID id, Duration wait) {
    DeferredResult<ResponseEntity<A>> answer = new DeferredResult<>(wait.plus(GRACE).toMillis());
    Poll poll = new Poll(answer);
    Watch<V>.Registration registration;
    try {
      registration = watch.register(id, wait, poll);
    } catch (Watch.TooManyWaitersException e) {
      V found = find.apply(id);
      if (!watch.isFinished(found)) {
        throw e;
      }
      return found;
    }
    answer.onTimeout(poll::onEnd);
    answer.onCompletion(registration::cancel);
    try {
      V found = find.apply(id);
      if (watch.isFinished(found)) {
        registration.cancel();
        FailPoint.S14_ANSWERING.hit();
        return found;
      }
      poll.onRead(found);
      DeferredAnswers.start(request, answer);
      return null;
    } catch (RuntimeException | Error e) {
      registration.cancel();
      throw e;
    }
  }

  private ResponseEntity<A> ok(V value) {
    return ResponseEntity.ok(view.apply(value));
  }

  /** One waiting call. When its time is over it answers with the latest known value. */
  private final class Poll implements Watch.Listener<V> {

    private final DeferredResult<ResponseEntity<A>> answer;
    private @Nullable V latest; // guarded by this, as over
    private boolean over;

    Poll(DeferredResult<ResponseEntity<A>> answer) {
      this.answer = answer;
    }

    /** The unfinished value that was read after registering; ignored if a newer one has arrived. */
    synchronized void onRead(V value) {
      if (latest == null) {
        onChange(value, false);
      }
    }

    @Override
    public synchronized void onChange(V value, boolean isLast) {
      latest = value;
      if (over || isLast) {
        FailPoint.S14_ANSWERING.hit();
        answer.setResult(ok(value));
      }
    }

    @Override
    public synchronized void onEnd() {
      over = true;
      if (latest != null) {
        answer.setResult(ok(latest));
      }
    }
  }
}
