package dev.warren;

import dev.warren.MethodRef.Of0;
import dev.warren.MethodRef.Of1;
import dev.warren.MethodRef.Of2;
import dev.warren.MethodRef.Of3;
import dev.warren.MethodRef.Void0;
import dev.warren.MethodRef.Void1;
import dev.warren.MethodRef.Void2;
import dev.warren.MethodRef.Void3;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.BaseStream;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a {@link WorkerPool} that take a {@link MethodRef method reference}, as in {@code
 * pool.map(this::square, numbers)}. Each behaves as its namesake for a {@link TaskRef}.
 *
 * <p>For options, pass {@code TaskCall.of(this::square, 7L)} to {@code apply}. Where a form is
 * missing here, pass {@code TaskRef.of(this::square)}.
 */
@SuppressWarnings("overloads") // the form of a MethodRef with a result is the more specific one
public sealed interface MethodCalls permits WorkerPool {

  private WorkerPool pool() {
    return (WorkerPool) this;
  }

  // --- one call ----------------------------------------------------------------------------------

  /** Runs a method with no parameter, and waits for it. */
  default <R> @Nullable R apply(Of0<R> method) throws InterruptedException {
    return pool().apply(TaskCall.of(method));
  }

  /** Runs a method with no parameter, and waits up to a timeout. */
  default <R> @Nullable R apply(Duration timeout, Of0<R> method)
      throws InterruptedException, TimeoutException {
    return pool().applyAsync(TaskCall.of(method)).get(timeout);
  }

  /** Submits a call of a method with no parameter. */
  default <R> AsyncResult<R> applyAsync(Of0<R> method) {
    return pool().applyAsync(TaskCall.of(method));
  }

  /** Runs a void method with no parameter, and waits for it. */
  default void apply(Void0 method) throws InterruptedException {
    pool().apply(TaskCall.of(method));
  }

  /** Runs a void method with no parameter, and waits up to a timeout. */
  default void apply(Duration timeout, Void0 method) throws InterruptedException, TimeoutException {
    pool().applyAsync(TaskCall.of(method)).get(timeout);
  }

  /** Submits a call of a void method with no parameter. */
  default AsyncResult<Void> applyAsync(Void0 method) {
    return pool().applyAsync(TaskCall.of(method));
  }

  /** Runs a method with one parameter, and waits for it. */
  default <A, R> @Nullable R apply(Of1<A, R> method, A a) throws InterruptedException {
    return pool().apply(TaskCall.of(method, a));
  }

  /** Runs a method with one parameter, and waits up to a timeout. */
  default <A, R> @Nullable R apply(Duration timeout, Of1<A, R> method, A a)
      throws InterruptedException, TimeoutException {
    return pool().applyAsync(TaskCall.of(method, a)).get(timeout);
  }

  /** Submits a call of a method with one parameter. */
  default <A, R> AsyncResult<R> applyAsync(Of1<A, R> method, A a) {
    return pool().applyAsync(TaskCall.of(method, a));
  }

  /** Runs a void method with one parameter, and waits for it. */
  default <A> void apply(Void1<A> method, A a) throws InterruptedException {
    pool().apply(TaskCall.of(method, a));
  }

  /** Runs a void method with one parameter, and waits up to a timeout. */
  default <A> void apply(Duration timeout, Void1<A> method, A a)
      throws InterruptedException, TimeoutException {
    pool().applyAsync(TaskCall.of(method, a)).get(timeout);
  }

  /** Submits a call of a void method with one parameter. */
  default <A> AsyncResult<Void> applyAsync(Void1<A> method, A a) {
    return pool().applyAsync(TaskCall.of(method, a));
  }

  /** Runs a method with two parameters, and waits for it. */
  default <A, B, R> @Nullable R apply(Of2<A, B, R> method, A a, B b) throws InterruptedException {
    return pool().apply(TaskCall.of(method, a, b));
  }

  /** Runs a method with two parameters, and waits up to a timeout. */
  default <A, B, R> @Nullable R apply(Duration timeout, Of2<A, B, R> method, A a, B b)
      throws InterruptedException, TimeoutException {
    return pool().applyAsync(TaskCall.of(method, a, b)).get(timeout);
  }

  /** Submits a call of a method with two parameters. */
  default <A, B, R> AsyncResult<R> applyAsync(Of2<A, B, R> method, A a, B b) {
    return pool().applyAsync(TaskCall.of(method, a, b));
  }

  /** Runs a void method with two parameters, and waits for it. */
  default <A, B> void apply(Void2<A, B> method, A a, B b) throws InterruptedException {
    pool().apply(TaskCall.of(method, a, b));
  }

  /** Runs a void method with two parameters, and waits up to a timeout. */
  default <A, B> void apply(Duration timeout, Void2<A, B> method, A a, B b)
      throws InterruptedException, TimeoutException {
    pool().applyAsync(TaskCall.of(method, a, b)).get(timeout);
  }

  /** Submits a call of a void method with two parameters. */
  default <A, B> AsyncResult<Void> applyAsync(Void2<A, B> method, A a, B b) {
    return pool().applyAsync(TaskCall.of(method, a, b));
  }

  /** Runs a method with three parameters, and waits for it. */
  default <A, B, C, R> @Nullable R apply(Of3<A, B, C, R> method, A a, B b, C c)
      throws InterruptedException {
    return pool().apply(TaskCall.of(method, a, b, c));
  }

  /** Runs a method with three parameters, and waits up to a timeout. */
  default <A, B, C, R> @Nullable R apply(Duration timeout, Of3<A, B, C, R> method, A a, B b, C c)
      throws InterruptedException, TimeoutException {
    return pool().applyAsync(TaskCall.of(method, a, b, c)).get(timeout);
  }

  /** Submits a call of a method with three parameters. */
  default <A, B, C, R> AsyncResult<R> applyAsync(Of3<A, B, C, R> method, A a, B b, C c) {
    return pool().applyAsync(TaskCall.of(method, a, b, c));
  }

  /** Runs a void method with three parameters, and waits for it. */
  default <A, B, C> void apply(Void3<A, B, C> method, A a, B b, C c) throws InterruptedException {
    pool().apply(TaskCall.of(method, a, b, c));
  }

  /** Runs a void method with three parameters, and waits up to a timeout. */
  default <A, B, C> void apply(Duration timeout, Void3<A, B, C> method, A a, B b, C c)
      throws InterruptedException, TimeoutException {
    pool().applyAsync(TaskCall.of(method, a, b, c)).get(timeout);
  }

  /** Submits a call of a void method with three parameters. */
  default <A, B, C> AsyncResult<Void> applyAsync(Void3<A, B, C> method, A a, B b, C c) {
    return pool().applyAsync(TaskCall.of(method, a, b, c));
  }

  // --- maps --------------------------------------------------------------------------------------

  /** Runs a method for each item, and waits for all results. */
  default <A, R> List<@Nullable R> map(Of1<A, R> method, Iterable<? extends A> items)
      throws InterruptedException {
    return pool().map(TaskRef.of(method), items);
  }

  /** As above, with a chunk size. */
  default <A, R> List<@Nullable R> map(Of1<A, R> method, Iterable<? extends A> items, int chunkSize)
      throws InterruptedException {
    return pool().map(TaskRef.of(method), items, chunkSize);
  }

  /** As above, for the items of a stream. */
  default <A, R> List<@Nullable R> map(Of1<A, R> method, BaseStream<? extends A, ?> items)
      throws InterruptedException {
    return pool().map(TaskRef.of(method), items);
  }

  /** As above, with a chunk size. */
  default <A, R> List<@Nullable R> map(
      Of1<A, R> method, BaseStream<? extends A, ?> items, int chunkSize)
      throws InterruptedException {
    return pool().map(TaskRef.of(method), items, chunkSize);
  }

  /** As above, for a void method. */
  default <A> void map(Void1<A> method, Iterable<? extends A> items) throws InterruptedException {
    pool().map(TaskRef.of(method), items);
  }

  /** As above, with a chunk size. */
  default <A> void map(Void1<A> method, Iterable<? extends A> items, int chunkSize)
      throws InterruptedException {
    pool().map(TaskRef.of(method), items, chunkSize);
  }

  /** As above, for a void method and a stream. */
  default <A> void map(Void1<A> method, BaseStream<? extends A, ?> items)
      throws InterruptedException {
    pool().map(TaskRef.of(method), items);
  }

  /** Runs a method for each item, and returns at once. */
  default <A, R> AsyncResult<List<@Nullable R>> mapAsync(
      Of1<A, R> method, Iterable<? extends A> items) {
    return pool().mapAsync(TaskRef.of(method), items);
  }

  /** As above, with a chunk size and callbacks. */
  default <A, R> AsyncResult<List<@Nullable R>> mapAsync(
      Of1<A, R> method,
      Iterable<? extends A> items,
      int chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks) {
    return pool().mapAsync(TaskRef.of(method), items, chunkSize, callbacks);
  }

  /** As above, for the items of a stream. */
  default <A, R> AsyncResult<List<@Nullable R>> mapAsync(
      Of1<A, R> method, BaseStream<? extends A, ?> items) {
    return pool().mapAsync(TaskRef.of(method), items);
  }

  /** As above, for a void method. */
  default <A> AsyncResult<List<@Nullable Void>> mapAsync(
      Void1<A> method, Iterable<? extends A> items) {
    return pool().mapAsync(TaskRef.of(method), items);
  }

  /** As above, for a void method and a stream. */
  default <A> AsyncResult<List<@Nullable Void>> mapAsync(
      Void1<A> method, BaseStream<? extends A, ?> items) {
    return pool().mapAsync(TaskRef.of(method), items);
  }

  /** Runs a method for each item, and returns the results one by one, in order. */
  default <A, R> ResultStream<R> imap(Of1<A, R> method, Iterable<? extends A> items) {
    return pool().imap(TaskRef.of(method), items);
  }

  /** As above, with options. */
  default <A, R> ResultStream<R> imap(
      Of1<A, R> method, Iterable<? extends A> items, StreamOptions options) {
    return pool().imap(TaskRef.of(method), items, options);
  }

  /** As above, for the items of a stream. */
  default <A, R> ResultStream<R> imap(Of1<A, R> method, BaseStream<? extends A, ?> items) {
    return pool().imap(TaskRef.of(method), items);
  }

  /** As above, with options. */
  default <A, R> ResultStream<R> imap(
      Of1<A, R> method, BaseStream<? extends A, ?> items, StreamOptions options) {
    return pool().imap(TaskRef.of(method), items, options);
  }

  /** As above, for a void method. */
  default <A> ResultStream<Void> imap(Void1<A> method, Iterable<? extends A> items) {
    return pool().imap(TaskRef.of(method), items);
  }

  /** As above, for a void method and a stream. */
  default <A> ResultStream<Void> imap(Void1<A> method, BaseStream<? extends A, ?> items) {
    return pool().imap(TaskRef.of(method), items);
  }

  /** Runs a method for each item, and returns the results as they arrive. */
  default <A, R> ResultStream<R> imapUnordered(Of1<A, R> method, Iterable<? extends A> items) {
    return pool().imapUnordered(TaskRef.of(method), items);
  }

  /** As above, with options. */
  default <A, R> ResultStream<R> imapUnordered(
      Of1<A, R> method, Iterable<? extends A> items, StreamOptions options) {
    return pool().imapUnordered(TaskRef.of(method), items, options);
  }

  /** As above, for the items of a stream. */
  default <A, R> ResultStream<R> imapUnordered(Of1<A, R> method, BaseStream<? extends A, ?> items) {
    return pool().imapUnordered(TaskRef.of(method), items);
  }

  /** As above, with options. */
  default <A, R> ResultStream<R> imapUnordered(
      Of1<A, R> method, BaseStream<? extends A, ?> items, StreamOptions options) {
    return pool().imapUnordered(TaskRef.of(method), items, options);
  }

  /** As above, for a void method. */
  default <A> ResultStream<Void> imapUnordered(Void1<A> method, Iterable<? extends A> items) {
    return pool().imapUnordered(TaskRef.of(method), items);
  }

  /** As above, for a void method and a stream. */
  default <A> ResultStream<Void> imapUnordered(Void1<A> method, BaseStream<? extends A, ?> items) {
    return pool().imapUnordered(TaskRef.of(method), items);
  }

  /** Runs a method for each list of two arguments of one type, and waits for all results. */
  default <A, R> List<@Nullable R> starmap(
      Of2<A, A, R> method, Iterable<? extends List<? extends A>> items)
      throws InterruptedException {
    return pool().starmap(TaskRef.of(method), items);
  }

  /** As above, with a chunk size. */
  default <A, R> List<@Nullable R> starmap(
      Of2<A, A, R> method, Iterable<? extends List<? extends A>> items, int chunkSize)
      throws InterruptedException {
    return pool().starmap(TaskRef.of(method), items, chunkSize);
  }

  /** As above, for a void method. */
  default <A> void starmap(Void2<A, A> method, Iterable<? extends List<? extends A>> items)
      throws InterruptedException {
    pool().starmap(TaskRef.of(method), items);
  }

  /** As above, for lists of three arguments. */
  default <A, R> List<@Nullable R> starmap(
      Of3<A, A, A, R> method, Iterable<? extends List<? extends A>> items)
      throws InterruptedException {
    return pool().starmap(TaskRef.of(method), items);
  }

  /** As above, for pairs of any types, such as {@code Map.entry("ab", 3)}. */
  default <A, B, R> List<@Nullable R> starmap(
      Of2<A, B, R> method, Collection<? extends Map.Entry<? extends A, ? extends B>> items)
      throws InterruptedException {
    return pool().starmap(TaskRef.of(method), pairs(items));
  }

  /** As above, for a void method and pairs. */
  default <A, B> void starmap(
      Void2<A, B> method, Collection<? extends Map.Entry<? extends A, ? extends B>> items)
      throws InterruptedException {
    pool().starmap(TaskRef.of(method), pairs(items));
  }

  /** Runs a method for each list of two arguments of one type, and returns at once. */
  default <A, R> AsyncResult<List<@Nullable R>> starmapAsync(
      Of2<A, A, R> method, Iterable<? extends List<? extends A>> items) {
    return pool().starmapAsync(TaskRef.of(method), items);
  }

  /** As above, with a chunk size and callbacks. */
  default <A, R> AsyncResult<List<@Nullable R>> starmapAsync(
      Of2<A, A, R> method,
      Iterable<? extends List<? extends A>> items,
      int chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks) {
    return pool().starmapAsync(TaskRef.of(method), items, chunkSize, callbacks);
  }

  /** As above, for a void method. */
  default <A> AsyncResult<List<@Nullable Void>> starmapAsync(
      Void2<A, A> method, Iterable<? extends List<? extends A>> items) {
    return pool().starmapAsync(TaskRef.of(method), items);
  }

  /** As above, for lists of three arguments. */
  default <A, R> AsyncResult<List<@Nullable R>> starmapAsync(
      Of3<A, A, A, R> method, Iterable<? extends List<? extends A>> items) {
    return pool().starmapAsync(TaskRef.of(method), items);
  }

  /** As above, for pairs of any types, such as {@code Map.entry("ab", 3)}. */
  default <A, B, R> AsyncResult<List<@Nullable R>> starmapAsync(
      Of2<A, B, R> method, Collection<? extends Map.Entry<? extends A, ? extends B>> items) {
    return pool().starmapAsync(TaskRef.of(method), pairs(items));
  }

  /** As above, for a void method and pairs. */
  default <A, B> AsyncResult<List<@Nullable Void>> starmapAsync(
      Void2<A, B> method, Collection<? extends Map.Entry<? extends A, ? extends B>> items) {
    return pool().starmapAsync(TaskRef.of(method), pairs(items));
  }

  private static List<List<Object>> pairs(Collection<? extends Map.Entry<?, ?>> items) {
    return items.stream()
        .map(pair -> Arrays.<Object>asList(pair.getKey(), pair.getValue()))
        .toList();
  }
}
