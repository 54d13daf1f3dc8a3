package dev.warren.worker.batch;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** One argument of each call of a batch. Unmodifiable, because results count by its order. */
public final class BatchArguments extends AbstractList<@Nullable Object> implements RandomAccess {
  private final List<@Nullable Object[]> calls;
  private final int parameter;

  public BatchArguments(List<@Nullable Object[]> calls, int parameter) {
    this.calls = List.copyOf(calls);
    this.parameter = parameter;
  }

  @Override
  public @Nullable Object get(int index) {
    return calls.get(index)[parameter];
  }

  @Override
  public int size() {
    return calls.size();
  }

  @Override
  public Object set(int index, @Nullable Object value) {
    throw refusal();
  }

  @Override
  public void add(int index, @Nullable Object value) {
    throw refusal();
  }

  @Override
  public Object remove(int index) {
    throw refusal();
  }

  private static UnsupportedOperationException refusal() {
    return new UnsupportedOperationException(
        "the list of a @Batch method is unmodifiable, because each call gets the result in its place; change a copy, and answer in the original order");
  }
}
