package io.gofka.streams;

import io.gofka.client.Codec;
import io.gofka.streams.operator.Aggregator;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * How values become one. Its functions may change the aggregate that they get, and return it. When
 * they return {@code null}, the row or the window is deleted.
 *
 * @param <V> what is added
 * @param <A> the aggregate
 */
public interface Aggregate<V, A> {
  /** Mergeable and reversible. */
  static <V> Aggregate<V, Long> count() {
    return Aggregator.sum(value -> 1);
  }

  /** Mergeable and reversible. An overflow is a failure. */
  static <V> Aggregate<V, Long> sum(ToLongFunction<? super V> amount) {
    return Aggregator.sum(amount);
  }

  /** The value that came last. Mergeable. */
  static <V> Aggregate<V, V> last() {
    return Aggregator.reduce((earlier, later) -> later);
  }

  /** Begins with the first value. Mergeable. */
  static <V> Aggregate<V, V> reduce(BinaryOperator<V> combine) {
    return Aggregator.reduce(combine);
  }

  /** Begins with {@code empty}. */
  static <V, A> Aggregate<V, A> of(
      Codec<A> codec, Supplier<? extends A> empty, BiFunction<A, ? super V, A> add) {
    return Aggregator.of(codec, empty, add);
  }

  /**
   * For sessions and sliding windows: {@code merge} gets an earlier and a later aggregate. It must
   * be associative.
   */
  static <V, A> Aggregate<V, A> mergeable(
      Codec<A> codec,
      Supplier<? extends A> empty,
      BiFunction<A, ? super V, A> add,
      BinaryOperator<A> merge) {
    return Aggregator.<V, A>of(codec, empty, add).mergedBy(merge);
  }

  /** For {@link Table#aggregateBy}: {@code remove} undoes {@code add}. */
  static <V, A> Aggregate<V, A> reversible(
      Codec<A> codec,
      Supplier<? extends A> empty,
      BiFunction<A, ? super V, A> add,
      BiFunction<A, ? super V, A> remove) {
    return Aggregator.<V, A>of(codec, empty, add).reversedBy(remove);
  }
}
