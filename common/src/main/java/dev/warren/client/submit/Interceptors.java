package dev.warren.client.submit;

import dev.warren.CallInterceptor;
import dev.warren.Chain;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.Schedules;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The {@link CallInterceptor}s of a client. Thread-safe. Without any, each method returns its
 * argument.
 */
public final class Interceptors {

  private static final String SUBMITS = "submits a task";

  private final List<CallInterceptor> all = new CopyOnWriteArrayList<>();

  public void add(CallInterceptor interceptor) {
    all.add(Objects.requireNonNull(interceptor));
  }

  /** Returns the call to send, with its follow-up intercepted too. */
  @SuppressWarnings("unchecked") // it calls the same task
  public <R> TaskCall<R> apply(TaskCall<R> given) {
    SendGuard.announce(given.task().name().equals(Schedules.TASK) ? "changes a schedule" : SUBMITS);
    if (all.isEmpty()) {
      return given;
    }
    if (given.task().name().equals(Schedules.TASK)) {
      return (TaskCall<R>) ScheduleCalls.withCall(given, this::apply);
    }
    TaskCall<?> followUp = given.followUp();
    TaskCall<?> call = followUp == null ? given : given.onFailure(apply(followUp));
    for (CallInterceptor interceptor : all) {
      call = interceptor.beforeSend(call);
      if (call == null || !call.task().equals(given.task())) {
        throw new IllegalStateException(
            "the interceptor %s must return a call of %s"
                .formatted(interceptor.getClass().getName(), given.task()));
      }
    }
    return (TaskCall<R>) call;
  }

  @SuppressWarnings("unchecked") // the last step is the same task
  public <R> Chain<R> apply(Chain<R> given) {
    SendGuard.announce(SUBMITS);
    if (all.isEmpty()) {
      return given;
    }
    List<Chain.Link> links = given.links();
    Chain<?> chain = Chain.of(apply(links.get(0).call()));
    for (Chain.Link link : links.subList(1, links.size())) {
      chain =
          link.takesResult() ? chain.then(apply(link.call())) : chain.thenOnly(apply(link.call()));
    }
    return (Chain<R>) chain;
  }

  public <R> Group<R> apply(Group<R> given) {
    SendGuard.announce(SUBMITS);
    return all.isEmpty() ? given : Group.of(given.calls().stream().map(this::apply).toList());
  }

  public <R> Chord<R> apply(Chord<R> given) {
    SendGuard.announce(SUBMITS);
    return all.isEmpty()
        ? given
        : Chord.of(apply(given.group()), apply(given.callback())).waitAtMost(given.waitAtMost());
  }

  /** Returns the headers for the items of a map. */
  public Map<String, @Nullable Object> headers(TaskRef<?> task) {
    SendGuard.announce(SUBMITS);
    return all.isEmpty() ? Map.of() : Messages.headers(apply(task.with()));
  }
}
