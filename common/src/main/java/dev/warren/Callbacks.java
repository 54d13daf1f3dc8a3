package dev.warren;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The callbacks for a result. The equivalent of Python's {@code callback} and {@code
 * error_callback}.
 *
 * <p>Warren calls one of the two, once, before the handle becomes ready. One thread runs all
 * callbacks of a {@link Warren}, one after the other, so callbacks need no locks among themselves.
 * An exception from a callback is logged and has no other effect.
 *
 * <p>A callback must return within 30 s. After that, its handle becomes ready anyway. Until it
 * returns, no other callback can run, and each handle whose callback is due fails with a {@link
 * WarrenException} that says so. A callback must not wait for another handle that has callbacks.
 *
 * @param onSuccess receives the value, which is null if the task returned none; or null for no
 *     callback
 * @param onFailure receives the exception that {@link AsyncResult#get()} throws; or null for no
 *     callback
 * @param <R> the result's type
 */
public record Callbacks<R>(
    @Nullable Consumer<? super R> onSuccess,
    @Nullable Consumer<? super WarrenException> onFailure) {

  /** Returns no callbacks. */
  public static <R> Callbacks<R> none() {
    return new Callbacks<>(null, null);
  }

  /** Returns a callback that receives the value. */
  public static <R> Callbacks<R> onSuccess(Consumer<? super R> callback) {
    return new Callbacks<>(callback, null);
  }

  /** Returns these callbacks with another failure callback. */
  public Callbacks<R> orFailure(Consumer<? super WarrenException> callback) {
    return new Callbacks<>(onSuccess, callback);
  }

  /** Returns whether there is no callback. */
  public boolean isEmpty() {
    return onSuccess == null && onFailure == null;
  }
}
