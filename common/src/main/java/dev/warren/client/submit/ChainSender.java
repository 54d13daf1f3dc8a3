package dev.warren.client.submit;

import dev.warren.Chain;
import dev.warren.TaskCall;
import dev.warren.WarrenException;
import dev.warren.client.result.FutureResult;
import dev.warren.client.result.PendingResult;
import dev.warren.logging.ErrorText;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.Canvas;
import dev.warren.wire.celery.Signature;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Sends one chain: its first step, with the other steps in the same message.
 *
 * <p>Each step has a handle, because each step gets a reply. The search for lost tasks includes a
 * step once the step before it has ended. The failure of a step fails all later steps.
 */
public final class ChainSender {

  private final PoolTasks tasks;
  private final List<String> ids = new ArrayList<>();
  private final List<PendingResult<?>> handles = new ArrayList<>();

  public ChainSender(PoolTasks tasks) {
    this.tasks = tasks;
  }

  public <R> PendingResult<R> start(Chain<R> chain) {
    List<Chain.Link> links = chain.links();
    links.forEach(link -> ids.add(TaskIds.next()));
    int last = links.size() - 1;
    for (int i = 0; i < last; i++) {
      handles.add(handle(i, links.get(i).call()));
    }
    PendingResult<R> result = handle(last, chain.last());
    handles.forEach(step -> step.isPartOf(result));
    result.follows(List.copyOf(handles));
    handles.add(result);
    tasks.begin(result);
    tasks.follow(handles.get(0), true);
    connect(links);
    try {
      for (int i = 1; i <= last; i++) {
        handles.get(i).silentUntil(Instant.MAX);
        tasks.watch(handles.get(i), false);
      }
      tasks.publish(
          handles.get(0), tasks.encode(message(links), links.get(0).call().queue()), false);
    } catch (WarrenException e) {
      failAll(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      failAll(new WarrenException("interrupted while waiting for room to submit", e));
    } catch (RuntimeException | Error e) { // else the handles would never end
      failAll(new WarrenException("the chain could not be submitted: " + ErrorText.of(e), e));
    }
    return result;
  }

  private <T> PendingResult<T> handle(int step, TaskCall<T> call) {
    PendingResult<T> handle =
        tasks.handle(
            Messages.of(ids.get(step), call, tasks.clock()),
            call.task().resultType(),
            call.callbacks(),
            some -> tasks.revoke(ids));
    if (step == 0) {
      handle.silentUntil(tasks.clock().eta(call));
    }
    return handle;
  }

  private TaskMessage message(List<Chain.Link> links) {
    List<Signature> rest = new ArrayList<>();
    for (int i = 1; i < links.size(); i++) {
      Chain.Link link = links.get(i);
      rest.add(
          Messages.following(
              ids.get(i), link, tasks.target(link.call().queue()), tasks.replyQueue()));
    }
    Collections.reverse(rest);
    TaskMessage first = Messages.of(ids.get(0), links.get(0).call(), tasks.clock());
    return first.in(Canvas.chain(rest).withErrbacks(first.canvas().errbacks()));
  }

  private void connect(List<Chain.Link> links) {
    PendingResult<?> first = handles.get(0);
    first.acceptance().thenRun(() -> accepted(links));
    for (int i = 1; i < handles.size(); i++) {
      PendingResult<?> next = handles.get(i);
      TaskCall<?> call = links.get(i).call();
      handles
          .get(i - 1)
          .future()
          .whenComplete((value, failure) -> {
            if (failure == null) {
              next.isNext(tasks.clock().eta(call));
            } else {
              next.fail(FutureResult.failureOf(failure));
            }
          });
    }
    PendingResult<?> last = handles.get(handles.size() - 1);
    last.future()
        .whenComplete((value, failure) -> {
          if (failure != null) {
            failAll(FutureResult.failureOf(failure));
          }
        });
  }

  private void accepted(List<Chain.Link> links) {
    for (int i = 0; i < handles.size(); i++) {
      handles.get(i).acceptedBy(tasks.target(links.get(i).call().queue()));
    }
  }

  private void failAll(WarrenException why) {
    handles.forEach(handle -> handle.fail(why));
  }
}
