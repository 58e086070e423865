package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.client.value.OwnTypes;
import io.gofka.streams.Aggregate;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * An {@link Aggregate}.
 *
 * @param codec empty when the aggregate is one of the values, and has their codec
 * @param first makes the aggregate of one value
 * @param neverDeletes its functions are known never to return {@code null}
 */
public record Aggregator<V, A>(
    Optional<Codec<A>> codec,
    Function<V, A> first,
    BiFunction<A, ? super V, A> add,
    Optional<BinaryOperator<A>> merge,
    Optional<BiFunction<A, ? super V, A>> remove,
    boolean neverDeletes)
    implements Aggregate<V, A> {

  public static <V, A> Aggregator<V, A> of(Aggregate<V, A> aggregate) {
    if (Objects.requireNonNull(aggregate, "aggregate") instanceof Aggregator<V, A> ours) {
      return ours;
    }
    throw OwnTypes.refuse("Aggregate", "its methods, such as Aggregate.of");
  }

  public static <V, A> Aggregator<V, A> of(
      Codec<A> codec, Supplier<? extends A> empty, BiFunction<A, ? super V, A> add) {
    Objects.requireNonNull(empty, "empty");
    return new Aggregator<>(
        Optional.of(Objects.requireNonNull(codec, "codec")),
        value -> add.apply(empty.get(), value),
        Objects.requireNonNull(add, "add"),
        Optional.empty(),
        Optional.empty(),
        false);
  }

  public static <V> Aggregator<V, Long> sum(ToLongFunction<? super V> amount) {
    Objects.requireNonNull(amount, "amount");
    return new Aggregator<V, Long>(
        Optional.of(Codec.int64()),
        amount::applyAsLong,
        (sum, value) -> Math.addExact(sum, amount.applyAsLong(value)),
        Optional.of(Math::addExact),
        Optional.of((Long sum, V value) -> Math.subtractExact(sum, amount.applyAsLong(value))),
        true);
  }

  public static <V> Aggregator<V, V> reduce(BinaryOperator<V> combine) {
    return new Aggregator<>(
        Optional.empty(),
        value -> value,
        Objects.requireNonNull(combine, "combine"),
        Optional.of(combine),
        Optional.empty(),
        false);
  }

  public Aggregator<V, A> mergedBy(BinaryOperator<A> function) {
    return new Aggregator<>(
        codec, first, add, Optional.of(Objects.requireNonNull(function, "merge")), remove, false);
  }

  public Aggregator<V, A> reversedBy(BiFunction<A, ? super V, A> function) {
    return new Aggregator<>(
        codec, first, add, merge, Optional.of(Objects.requireNonNull(function, "remove")), false);
  }

  /** With the codec of the values, unless it has its own. */
  @SuppressWarnings("unchecked") // Only reduce has none, and there both types are one.
  public Aggregator<V, A> storedLike(Supplier<Codec<V>> values) {
    return codec.isPresent()
        ? this
        : new Aggregator<>(
            Optional.of((Codec<A>) values.get()), first, add, merge, remove, neverDeletes);
  }

  public Aggregator<V, A> withCodec(UnaryOperator<Codec<A>> change) {
    return new Aggregator<>(codec.map(change), first, add, merge, remove, neverDeletes);
  }

  /** {@code null} for {@code null}. */
  public A decode(byte[] stored) {
    return stored == null ? null : Datum.decode(stored, codec.orElseThrow());
  }

  byte[] encode(A aggregate) {
    return Datum.encode(aggregate, codec.orElseThrow());
  }

  /**
   * @param aggregate {@code null} when there is none yet
   */
  A plus(A aggregate, V value) {
    return aggregate == null ? first.apply(value) : add.apply(aggregate, value);
  }

  /** Either may be {@code null}. */
  public A merged(A earlier, A later) {
    return earlier == null
        ? later
        : later == null ? earlier : merge.orElseThrow().apply(earlier, later);
  }
}
