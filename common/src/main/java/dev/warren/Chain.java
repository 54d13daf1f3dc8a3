package dev.warren;

import java.util.ArrayList;
import java.util.List;

/**
 * Tasks that run one after the other. Each task receives the result of the previous task as its
 * first argument. The equivalent of Celery's {@code chain}.
 *
 * <pre>{@code
 * AsyncResult<Report> report =
 *     pool.applyAsync(Chain.of(FETCH.with(url)).then(PARSE.with()).then(RENDER.with("en")));
 * }</pre>
 *
 * When a step ends, its worker sends the next one, so the chain continues without its caller. The
 * first failure ends the chain and becomes the chain's failure. If a worker is lost between two
 * steps, both may run again. Immutable.
 *
 * @param <R> the type of the last result
 */
public final class Chain<R> {

  /**
   * A step of a chain.
   *
   * @param call the call to run
   * @param takesResult whether the previous step's result precedes the call's own arguments
   */
  public record Link(TaskCall<?> call, boolean takesResult) {}

  private final List<Link> links;
  private final TaskCall<R> last;

  private Chain(List<Link> links, TaskCall<R> last) {
    this.links = links;
    this.last = last;
  }

  /** Returns a chain of one step. */
  public static <R> Chain<R> of(TaskCall<R> first) {
    return new Chain<>(List.of(new Link(first, false)), first);
  }

  /** Returns this chain with another step, whose first argument is the previous result. */
  public <S> Chain<S> then(TaskCall<S> next) {
    return with(next, true);
  }

  /**
   * Returns this chain with another step that receives only its own arguments, like Celery's
   * immutable signature.
   */
  public <S> Chain<S> thenOnly(TaskCall<S> next) {
    return with(next, false);
  }

  /**
   * Like {@link #then(TaskCall)}, for a call that the compiler checks: {@code then(MAILS, (mails,
   * receipt) -> mails.send(receipt, "en"))}.
   */
  public <T, S> Chain<S> then(Calls<T> api, Calls.After<T, R, S> next) {
    return then(api.after(last.task().resultType(), next));
  }

  private <S> Chain<S> with(TaskCall<S> next, boolean takesResult) {
    List<Link> more = new ArrayList<>(links);
    more.add(new Link(next, takesResult));
    return new Chain<>(List.copyOf(more), next);
  }

  /** Returns all steps, at least one. */
  public List<Link> links() {
    return links;
  }

  /** Returns the call of the last step. */
  public TaskCall<R> last() {
    return last;
  }
}
